using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace Ecom.Cli.Infrastructure;

/// <summary>
/// Raises the CPU priority of a process until disposed. The process needs its own session, because Debian schedules CPU
/// time by session first. Has no effect unless run as root.
/// </summary>
internal sealed class PriorityBoost : IDisposable
{
    // The equivalent of ProcessPriorityClass.High: about twelve times the usual CPU share.
    private const int Niceness = -11;

    private readonly int _process;

    public PriorityBoost(int process)
    {
        _process = process;
        Set(ProcessPriorityClass.High, Niceness);
    }

    public void Dispose() => Set(ProcessPriorityClass.Normal, 0);

    private void Set(ProcessPriorityClass priority, int niceness)
    {
        try
        {
            using var process = Process.GetProcessById(_process);
            process.PriorityClass = priority;
            using var group = new FileStream(
                $"/proc/{_process}/autogroup", FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
            group.Write(Encoding.ASCII.GetBytes($"{niceness}"));
        }
        catch (Exception error) when (error is Win32Exception or IOException or UnauthorizedAccessException
            or ArgumentException or InvalidOperationException)
        {
            // Not permitted, no autogroup support, or the process has exited. The only effect is a slower start.
        }
    }
}
