using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace Ecom.Cli.Infrastructure;

/// <summary>
/// Lets a process go before the others until this is disposed. It must have a session of its own, since Debian divides
/// the processor among sessions first. Only root may do this; for other users it does nothing.
/// </summary>
internal sealed class Precedence : IDisposable
{
    // What ProcessPriorityClass.High stands for: about twelve times the usual share.
    private const int Niceness = -11;

    private readonly int _process;

    public Precedence(int process)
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
        catch (Exception refusal) when (refusal is Win32Exception or IOException or UnauthorizedAccessException
            or ArgumentException or InvalidOperationException)
        {
            // Not permitted, no such division, or the process has ended: it only takes longer.
        }
    }
}
