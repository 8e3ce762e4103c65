using System.Diagnostics;
using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Bench;

/// <summary>Measures the CPU time per request across all processes of a system.</summary>
/// <remarks>
/// A system with a long history is never fully idle, because of jobs, vacuum and Redis. So each loaded interval is
/// compared with the idle interval before it.
/// </remarks>
/// <param name="instance">The system.</param>
/// <param name="lanes">The maximum number of requests in flight.</param>
internal sealed class CostMeter(InstanceDirectory instance, int lanes)
{
    private static readonly TimeSpan _moment = TimeSpan.FromSeconds(2);

    // Number the requests across calls, so that calls do not repeat the same few entities.
    private long _asked;

    /// <summary>Returns the CPU microseconds per request, minus the idle usage.</summary>
    public async Task<double> CostOfAsync(
        double perSecond, Func<long, CancellationToken, Task<HttpResponseMessage>> ask, CancellationToken cancellation)
    {
        var meter = new CpuMeter(instance);
        meter.Start();
        var rested = Stopwatch.StartNew();
        await Task.Delay(_moment, cancellation);
        var cores = SecondsOfSystem(meter) / rested.Elapsed.TotalSeconds;
        meter.Start();
        var loaded = Stopwatch.StartNew();
        var load = await new OpenLoop(lanes).RunAsync(perSecond, _moment, AskAsync, cancellation);
        return (SecondsOfSystem(meter) - (cores * loaded.Elapsed.TotalSeconds)) * 1e6 / load.Sent;

        async Task AskAsync(int lane, long number, CancellationToken stopped)
        {
            using var answer = await ask(Interlocked.Increment(ref _asked), stopped);
            if (!answer.IsSuccessStatusCode)
            {
                throw new SetupException($"{answer.RequestMessage?.RequestUri} returned {(int)answer.StatusCode}.");
            }
        }
    }

    private static double SecondsOfSystem(CpuMeter meter) =>
        meter.Stop(out _).Where(process => process.Key != CpuMeter.Generator).Sum(process => process.Value);
}
