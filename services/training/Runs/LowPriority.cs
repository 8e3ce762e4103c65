using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;

namespace Ecom.Training.Runs;

/// <summary>Lowers the priority of training, so that requests on the same machine run first.</summary>
internal static class LowPriority
{
    /// <summary>Passes <see cref="TrainingOptions.LowPriority"/> to a training process.</summary>
    public const string Variable = "Training__LowPriority";

    // About a tenth of the usual share of a busy processor, and all of an idle one.
    private const int Niceness = 10;
    private const int Attempts = 5;
    private const string Group = "/proc/self/autogroup";

    /// <summary>Lowers the priority of this process.</summary>
    /// <remarks>
    /// On Linux, each thread has its own priority, which new threads inherit. With autogroup scheduling, as on Debian,
    /// that priority only applies within a session. The process therefore starts its own session and lowers that too.
    /// </remarks>
    public static async Task ApplyAsync()
    {
        using var self = Process.GetCurrentProcess();
        self.PriorityClass = ProcessPriorityClass.BelowNormal;
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        foreach (ProcessThread thread in self.Threads)
        {
            // Fails only for a thread that has ended, or is lower already.
            _ = SetPriority(0, thread.Id, Niceness);
        }

        if (File.Exists(Group) && StartSession() >= 0)
        {
            await LowerSessionAsync();
        }
    }

    // Linux allows only ten such changes per second across all processes.
    private static async Task LowerSessionAsync()
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await using var group = new FileStream(Group, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, 0);
                await group.WriteAsync(Encoding.ASCII.GetBytes($"{Niceness}"));
                return;
            }
            catch (IOException) when (attempt < Attempts)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(110));
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                await Console.Error.WriteLineAsync($"This run may slow other services down: {error.Message}");
                return;
            }
        }
    }

    [DllImport("libc", EntryPoint = "setpriority")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetPriority(int kind, int id, int niceness);

    [DllImport("libc", EntryPoint = "setsid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int StartSession();
}
