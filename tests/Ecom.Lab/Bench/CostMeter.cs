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
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(2);

    // Number the requests across calls, so that calls do not repeat the same few entities.
    private long _requests;

    /// <summary>Returns the CPU microseconds per request, minus the idle usage.</summary>
    public async Task<double> MeasureAsync(
        double perSecond, Func<long, CancellationToken, Task<HttpResponseMessage>> send, CancellationToken cancellation)
    {
        var meter = new CpuMeter(instance);
        meter.Start();
        var idle = Stopwatch.StartNew();
        await Task.Delay(_interval, cancellation);
        var cores = SystemSeconds(meter) / idle.Elapsed.TotalSeconds;
        meter.Start();
        var loaded = Stopwatch.StartNew();
        var load = await new OpenLoop(lanes).RunAsync(perSecond, _interval, SendAsync, cancellation);
        return (SystemSeconds(meter) - (cores * loaded.Elapsed.TotalSeconds)) * 1e6 / load.Sent;

        async Task SendAsync(int lane, long number, CancellationToken stopped)
        {
            using var response = await send(Interlocked.Increment(ref _requests), stopped);
            if (!response.IsSuccessStatusCode)
            {
                throw new SetupException($"{response.RequestMessage?.RequestUri} returned {(int)response.StatusCode}.");
            }
        }
    }

    private static double SystemSeconds(CpuMeter meter) =>
        meter.Stop(out _).Where(process => process.Key != CpuMeter.Generator).Sum(process => process.Value);
}
