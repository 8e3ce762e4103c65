using System.Diagnostics;
using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Bench;

/// <summary>Processor time that all processes of a system take for one request.</summary>
/// <remarks>
/// A system with a long history is never quite at rest: jobs, vacuum and Redis come and go. So short turns with
/// requests alternate with turns without, and the median of their differences counts.
/// </remarks>
/// <param name="instance">The system.</param>
/// <param name="lanes">Requests under way at most.</param>
internal sealed class CostMeter(InstanceDirectory instance, int lanes)
{
    private const int Turns = 7;

    // What was just compiled costs less from then on.
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _turn = TimeSpan.FromSeconds(1);

    /// <summary>Microseconds for one request, less what the system takes without any.</summary>
    public async Task<double> CostOfAsync(
        double perSecond, Func<long, CancellationToken, Task<HttpResponseMessage>> ask, CancellationToken cancellation)
    {
        var asked = 0L;
        await new OpenLoop(lanes).RunAsync(perSecond, _warmUp, AskAsync, cancellation);
        return await MedianAsync(async () =>
        {
            var meter = new CpuMeter(instance);
            meter.Start();
            var rested = Stopwatch.StartNew();
            await Task.Delay(_turn, cancellation);
            var cores = SecondsOfSystem(meter) / rested.Elapsed.TotalSeconds;
            meter.Start();
            var loaded = Stopwatch.StartNew();
            var load = await new OpenLoop(lanes).RunAsync(perSecond, _turn, AskAsync, cancellation);
            return (SecondsOfSystem(meter) - (cores * loaded.Elapsed.TotalSeconds)) * 1e6 / load.Sent;
        });

        // Numbered across turns, or each would ask for the same few things again.
        async Task AskAsync(int lane, long number, CancellationToken stopped)
        {
            using var answer = await ask(Interlocked.Increment(ref asked), stopped);
            if (!answer.IsSuccessStatusCode)
            {
                throw new SetupException($"{answer.RequestMessage?.RequestUri} says {(int)answer.StatusCode}.");
            }
        }
    }

    /// <summary>The median of some turns. One that finds no cost was disturbed, and is done again.</summary>
    internal static async Task<double> MedianAsync(Func<Task<double>> turn)
    {
        var costs = new List<double>();
        while (costs.Count < Turns)
        {
            if (await turn() is > 0 and var cost)
            {
                costs.Add(cost);
            }
        }

        return costs.Order().ElementAt(Turns / 2);
    }

    private static double SecondsOfSystem(CpuMeter meter) =>
        meter.Stop(out _).Where(process => process.Key != CpuMeter.Generator).Sum(process => process.Value);
}
