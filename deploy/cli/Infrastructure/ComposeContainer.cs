namespace Ecom.Cli.Infrastructure;

/// <summary>The container in which Compose runs the command. It sees only the mounted folders of the host.</summary>
internal static class ComposeContainer
{
    private const string PathHint =
        "The command runs in a container. Use a relative path inside the checkout, or mount the folder: "
        + "docker compose run --rm -v /mnt/files:/files ecom …";

    /// <summary>Whether this process runs in that container.</summary>
    public static bool IsCurrent =>
        Environment.GetEnvironmentVariable("ECOM_COMMAND")?.StartsWith("docker", StringComparison.Ordinal) == true;

    /// <summary>Adds the remedy to an error that a path of the host causes.</summary>
    public static string AddPathHint(string error) =>
        error.EndsWith(": no such file.", StringComparison.Ordinal)
        || error.Contains("Read-only file system", StringComparison.Ordinal)
            ? $"{error}\n{PathHint}"
            : error;

    /// <exception cref="SetupException">The full path is in /tmp, and not in a folder mounted below it.</exception>
    public static void RequireOnHost(string path, IEnumerable<string> mounts)
    {
        if (IsInside(path, "/tmp") && !mounts.Any(mount => IsInside(mount, "/tmp") && IsInside(path, mount)))
        {
            throw new SetupException($"{path} would not reach the host.\n{PathHint}");
        }
    }

    private static bool IsInside(string path, string folder) => path.StartsWith($"{folder}/", StringComparison.Ordinal);
}
