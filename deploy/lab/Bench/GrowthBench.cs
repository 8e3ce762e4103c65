using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench;

/// <summary>
/// What an event, a read, a decision and each job cost with a short history and with a long one. Each history has a
/// system of its own, and the two are measured in turns: in the hour that the long one takes to fill, a machine's speed
/// changes by more than the growth that is looked for.
/// </summary>
internal static class GrowthBench
{
    private const int Turns = 7;

    /// <param name="events">Events of the short history.</param>
    /// <param name="times">How many times as long the long one is.</param>
    /// <param name="keep">Leaves both systems running.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    /// <returns>Costs with the short history, and with the long one.</returns>
    public static async Task<IReadOnlyList<BenchResult>> RunAsync(
        int events, int times, bool keep, Action<string> report, CancellationToken cancellation)
    {
        try
        {
            using var young = await StartAsync(Repository.ComparedInstance, report, cancellation);
            using var old = await StartAsync(Repository.FaultInstance, report, cancellation);
            var (few, many) = (new GrowthProbe(young), new GrowthProbe(old));
            await few.FillAsync(events, report, cancellation);
            await many.FillAsync((double)events * times, report, cancellation);
            return await CompareAsync(few, many, report, cancellation);
        }
        finally
        {
            if (!keep)
            {
                report("removing the systems");
                await EcomSystem.RemoveAsync(Repository.ComparedInstance, CancellationToken.None);
                await EcomSystem.RemoveAsync(Repository.FaultInstance, CancellationToken.None);
            }
        }
    }

    /// <summary>
    /// The median cost of each of two things that take turns. The first turn only warms them up, and one that finds no
    /// cost was disturbed and is done again.
    /// </summary>
    internal static async Task<(double First, double Second)> InTurnsAsync(
        Func<Task<double>> first, Func<Task<double>> second)
    {
        await first();
        await second();
        var costs = new List<(double First, double Second)>();
        while (costs.Count < Turns)
        {
            if ((await first(), await second()) is ( > 0, > 0) and var turn)
            {
                costs.Add(turn);
            }
        }

        return (
            costs.Select(turn => turn.First).Order().ElementAt(Turns / 2),
            costs.Select(turn => turn.Second).Order().ElementAt(Turns / 2));
    }

    private static Task<TrialSystem> StartAsync(string folder, Action<string> report, CancellationToken cancellation)
    {
        report($"starting a system of its own in {folder}");

        // Code is optimised after a few calls: else the short history would pay for it, and hide what grows.
        var options = new FaultOptions
        {
            Folder = folder,
            Variables = new Dictionary<string, string> { ["DOTNET_TC_CallCountThreshold"] = "8" },
        };
        return TrialSystem.StartAsync(options, _ => { }, cancellation);
    }

    private static async Task<BenchResult[]> CompareAsync(
        GrowthProbe few, GrowthProbe many, Action<string> report, CancellationToken cancellation)
    {
        report("waiting until what the history caused is done");
        await Task.WhenAll(few.BeginAsync(cancellation), many.BeginAsync(cancellation));
        foreach (var row in GrowthProbe.Rows)
        {
            report($"measuring: {row}");
            (few.Microseconds[row], many.Microseconds[row]) = await InTurnsAsync(
                () => few.CostAsync(row, cancellation), () => many.CostAsync(row, cancellation));
        }

        var (before, after) = (await few.EndAsync(cancellation), await many.EndAsync(cancellation));
        var jobs = after.NoticedJobs(before);
        return [before.ToResult(before, jobs), after.ToResult(before, jobs)];
    }
}
