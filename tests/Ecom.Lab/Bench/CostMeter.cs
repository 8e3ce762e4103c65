using System.Diagnostics;
using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Bench;

/// <summary>Processor time that all processes of a system take for one request.</summary>
/// <remarks>
/// A system with a long history is never quite at rest: jobs, vacuum and Redis come and go. So a moment with requests
/// is compared with the moment before it.
/// </remarks>
/// <param name="instance">The system.</param>
/// <param name="lanes">Requests under way at most.</param>
internal sealed class CostMeter(InstanceDirectory instance, int lanes)
{
    private static readonly TimeSpan _moment = TimeSpan.FromSeconds(2);

    // Numbered across calls, or each would ask for the same few things again.
    private long _asked;

    /// <summary>Microseconds for one request, less what the system takes without any.</summary>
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
                throw new SetupException($"{answer.RequestMessage?.RequestUri} says {(int)answer.StatusCode}.");
            }
        }
    }

    private static double SecondsOfSystem(CpuMeter meter) =>
        meter.Stop(out _).Where(process => process.Key != CpuMeter.Generator).Sum(process => process.Value);
}
