using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench;

/// <summary>
/// Compares the cost of an event, a read, a decision and each job between a short and a long history. Each history has
/// its own system, and the two are measured alternately, because a machine's speed varies more during the hour of
/// loading than the growth being measured.
/// </summary>
internal static class GrowthBench
{
    private const int Turns = 5;

    private static readonly Dictionary<string, string> _variables = new()
    {
        // Optimise code after a few calls, or the short history would pay for the warm-up and hide any growth.
        ["DOTNET_TC_CallCountThreshold"] = "8",

        // The default limit rejects training on more than about nine million events.
        ["Training__MemoryLimitMegabytes"] = "4096",
    };

    /// <param name="options">The histories.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    /// <returns>Costs with the short history, and with the long one.</returns>
    public static async Task<IReadOnlyList<BenchResult>> RunAsync(
        GrowthOptions options, Action<string> report, CancellationToken cancellation)
    {
        try
        {
            using var young = await StartAsync(Repository.ComparedInstance, resume: false, report, cancellation);
            using var old = await StartAsync(Repository.FaultInstance, options.Resume, report, cancellation);
            var (few, many) = (new GrowthProbe(young), new GrowthProbe(old));
            await few.PrepareAsync(options.Events, report, cancellation);
            await many.PrepareAsync(few.Events * options.Times, report, cancellation);
            return (await CompareAsync(few, many, report, cancellation)).ToResults();
        }
        finally
        {
            if (!options.Keep)
            {
                report("removing the systems");
                await EcomSystem.RemoveAsync(Repository.ComparedInstance, CancellationToken.None);
                await EcomSystem.RemoveAsync(Repository.FaultInstance, CancellationToken.None);
            }
        }
    }

    /// <summary>
    /// Measures two costs alternately. The first round is a warm-up, and a round without a positive cost was disturbed
    /// and is repeated.
    /// </summary>
    internal static async Task<IReadOnlyList<Turn>> InTurnsAsync(Func<Task<double>> first, Func<Task<double>> second)
    {
        await first();
        await second();
        var turns = new List<Turn>();
        while (turns.Count < Turns)
        {
            if (new Turn(await first(), await second()) is { Short: > 0, Long: > 0 } turn)
            {
                turns.Add(turn);
            }
        }

        return turns;
    }

    /// <summary>
    /// Measures jobs alternately. Returns every job of either system, with the rounds in which it finished in both.
    /// </summary>
    internal static async Task<Dictionary<string, IReadOnlyList<Turn>>> JobsInTurnsAsync(
        Func<Task<IReadOnlyDictionary<string, double>>> first, Func<Task<IReadOnlyDictionary<string, double>>> second)
    {
        var turns = new List<(IReadOnlyDictionary<string, double> Short, IReadOnlyDictionary<string, double> Long)>();
        while (turns.Count <= Turns)
        {
            turns.Add((await first(), await second()));
        }

        return turns.SelectMany(turn => turn.Short.Keys.Concat(turn.Long.Keys)).Distinct().ToDictionary(
            job => job,
            IReadOnlyList<Turn> (job) =>
            [
                .. turns.Skip(1)
                    .Where(turn => turn.Short.ContainsKey(job) && turn.Long.ContainsKey(job))
                    .Select(turn => new Turn(turn.Short[job], turn.Long[job])),
            ]);
    }

    private static Task<TrialSystem> StartAsync(
        string folder, bool resume, Action<string> report, CancellationToken cancellation)
    {
        report($"starting a system of its own in {folder}");
        var options = new FaultOptions { Folder = folder, Resume = resume, Variables = _variables };
        return TrialSystem.StartAsync(options, _ => { }, cancellation);
    }

    private static async Task<GrowthCosts> CompareAsync(
        GrowthProbe few, GrowthProbe many, Action<string> report, CancellationToken cancellation)
    {
        var facts = new Dictionary<string, Turn>
        {
            ["events"] = new(few.Events, many.Events),
            ["trainingSeconds"] = new(few.Training.TotalSeconds, many.Training.TotalSeconds),
            ["firstDecisionsSeconds"] = new(few.FirstDecisions.TotalSeconds, many.FirstDecisions.TotalSeconds),
        };
        report("waiting until what the history caused is done");
        await Task.WhenAll(few.BeginAsync(cancellation), many.BeginAsync(cancellation));
        var microseconds = new Dictionary<string, IReadOnlyList<Turn>>();
        foreach (var row in GrowthProbe.Rows)
        {
            report($"measuring: {row}");
            microseconds[row] = await InTurnsAsync(
                () => few.CostAsync(row, cancellation), () => many.CostAsync(row, cancellation));
        }

        var bare = new Turn(await few.MeasureBareAsync(cancellation), await many.MeasureBareAsync(cancellation));
        report("measuring: jobs");
        await few.SpeedUpJobsAsync(_variables, cancellation);
        await many.SpeedUpJobsAsync(_variables, cancellation);
        var jobs = await JobsInTurnsAsync(() => few.JobsAsync(cancellation), () => many.JobsAsync(cancellation));
        facts["eventsAfterwards"] = new(few.Events, many.Events);
        return new GrowthCosts
        {
            Facts = facts,
            BarePerSecond = bare,
            Microseconds = microseconds,
            JobMilliseconds = jobs,
        };
    }
}
