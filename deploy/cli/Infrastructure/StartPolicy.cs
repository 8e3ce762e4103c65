namespace Ecom.Cli.Infrastructure;

/// <summary>Manages Debian's policy on whether a package may start its server during installation.</summary>
internal static class StartPolicy
{
    private const string PolicyPath = "/usr/sbin/policy-rc.d";
    private const string SavedPolicyPath = PolicyPath + ".before-ecom";
    private const string PolicyText = "#!/bin/sh\n# written by ecom while it installs packages\nexit 101\n";

    // Server packages start a system-wide server when they are configured. policy-rc.d prevents that.
    public static void ForbidStarts()
    {
        if (File.Exists(PolicyPath))
        {
            File.Move(PolicyPath, SavedPolicyPath, overwrite: true);
        }

        File.WriteAllText(PolicyPath, PolicyText);
        File.SetUnixFileMode(
            PolicyPath,
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            | UnixFileMode.GroupRead | UnixFileMode.GroupExecute | UnixFileMode.OtherRead | UnixFileMode.OtherExecute);
    }

    // Also called before installing, because a killed command may have left its policy behind.
    public static void Restore()
    {
        if (!Environment.IsPrivilegedProcess)
        {
            return;
        }

        if (File.Exists(PolicyPath) && File.ReadAllText(PolicyPath) == PolicyText)
        {
            File.Delete(PolicyPath);
        }

        if (File.Exists(SavedPolicyPath))
        {
            File.Move(SavedPolicyPath, PolicyPath, overwrite: true);
        }
    }
}
