using System.Globalization;
using System.IO.Compression;
using System.Text;

namespace Ecom.Lab.Bench;

/// <summary>
/// Measures the speed of the cores while a benchmark runs, as the CPU time for compressing a fixed text. It takes about
/// 1 % of a core.
/// </summary>
/// <remarks>
/// Unlike a request rate, this does not depend on the JIT compiler or on the share of a core that it gets. It runs
/// throughout, because the speed of a shared core changes by the minute.
/// </remarks>
internal sealed class ReferenceWork : IDisposable
{
    public const string Metric = "cpuMicrosecondsPerCompression";

    private const int CompressionsPerTurn = 5;
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(100);

    private readonly ManualResetEventSlim _stopped = new(initialState: false, spinCount: 0);
    private readonly Task<double> _measuring;

    public ReferenceWork() => _measuring = Task.Factory.StartNew(
        Measure, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <summary>Returns the mean CPU microseconds of a compression.</summary>
    public Task<double> StopAsync()
    {
        _stopped.Set();
        return _measuring;
    }

    public void Dispose() => _stopped.Set();

    private double Measure()
    {
        var text = Encoding.UTF8.GetBytes(string.Concat(Enumerable.Range(0, 1_000)
            .Select(number => $$"""{"event":"Product Viewed","userId":"c{{number * 7919 % 10007}}"}""")));
        var output = new byte[BrotliEncoder.GetMaxCompressedLength(text.Length)];
        void Compress() => BrotliEncoder.TryCompress(text, output, out _, quality: 5, window: 18);

        Compress();
        _stopped.Wait(_pause);
        var (before, done) = (ReadThreadNanoseconds(), 0);
        do
        {
            for (var end = done + CompressionsPerTurn; done < end; done++)
            {
                Compress();
            }
        }
        while (!_stopped.Wait(_pause));

        return (ReadThreadNanoseconds() - before) / 1e3 / done;
    }

    private static long ReadThreadNanoseconds() =>
        long.Parse(File.ReadAllText("/proc/thread-self/schedstat").Split(' ')[0], CultureInfo.InvariantCulture);
}
