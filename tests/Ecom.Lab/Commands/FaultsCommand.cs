using System.CommandLine;
using System.CommandLine.Parsing;
using Ecom.Cli.Commands;
using Ecom.Cli.Infrastructure;
using Ecom.Lab.Bench;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom bench faults</c></summary>
internal static class FaultsCommand
{
    private static readonly Option<int> _events = Integer(
        "--events", "Events of a round; each fault gets an equal share.", 100_000);

    private static readonly Option<int> _rounds = BenchOptions.Integer(
        "--rounds", "How often all faults happen; times are medians.", 1, min: 1, max: 100);

    private static readonly Option<int> _history = BenchOptions.Integer(
        "--history", "Events of a shop's mix that the system holds first.", 0, min: 0, max: 10_000_000);

    private static readonly Option<int> _imported = BenchOptions.Integer(
        "--imported", "Percentage of the events that are sent as imported history.", 0, min: 0, max: 100);

    private static readonly Option<int> _replicas = BenchOptions.Integer(
        "--replicas", "Processes of each service; the first is killed.", 1, min: 1, max: 4);

    private static readonly Option<int> _rate = Integer("--rate", "Events offered a second.", 800);

    private static readonly Option<int?> _maxSeconds = new("--max-seconds")
    {
        Description = "Fails the run if a recovery takes longer.",
        Validators = { RequirePositive },
    };

    private static readonly Option<int> _seed = Integer("--seed", "The same seed gives the same stream.", 1);

    private static readonly Option<string?> _only = new("--only")
    {
        Description = $"Some faults, comma separated: {string.Join(", ", Fault.All.Select(fault => fault.Name))}.",
    };

    private static readonly Option<bool> _inboxOff = new("--inbox-off")
    {
        Description = "Negative control: services count duplicates twice, and the recount must find it.",
    };

    private static readonly Option<bool> _clean = new("--clean")
    {
        Description = "Offers the stream again with nothing broken, and compares the decisions (twice the time).",
    };

    private static readonly Option<bool> _keep = new("--keep")
    {
        Description = "Leaves the broken system running for inspection.",
    };

    private static readonly Option<string?> _json = new("--json") { Description = "File for the result as JSON." };

    public static Command Create()
    {
        var command = new Command(
            "faults", "Kills every server and service under load, and recounts: nothing lost, nothing twice.")
        {
            _events, _rounds, _history, _imported, _replicas, _rate, _maxSeconds, _seed, _only, _inboxOff, _clean,
            _keep, _json,
        };
        command.Validators.Refuse(
            result => result.GetValue(_clean) && result.GetValue(_keep),
            "--clean and --keep cannot be combined: both need the same folder.");
        command.SetAction((parsed, cancellation) =>
        {
            var options = new FaultOptions
            {
                Folder = Repository.FaultInstance,
                Events = parsed.GetValue(_events),
                Rounds = parsed.GetValue(_rounds),
                History = parsed.GetValue(_history),
                Imported = parsed.GetValue(_imported),
                Replicas = parsed.GetValue(_replicas),
                Rate = parsed.GetValue(_rate),
                MaxSeconds = parsed.GetValue(_maxSeconds),
                Seed = parsed.GetValue(_seed),
                Clean = parsed.GetValue(_clean),
                InboxOff = parsed.GetValue(_inboxOff),
                Keep = parsed.GetValue(_keep),
            };
            var names = parsed.GetValue(_only)?.Split(',', StringSplitOptions.RemoveEmptyEntries);
            return RunAsync(
                names is null ? options : options with { Faults = names }, parsed.GetValue(_json), cancellation);
        });
        return command;
    }

    private static async Task<int> RunAsync(FaultOptions options, string? json, CancellationToken cancellation)
    {
        var unknown = options.Faults.Where(name => Fault.All.All(fault => fault.Name != name)).ToArray();
        if (unknown.Length > 0)
        {
            throw new SetupException($"Unknown fault: {string.Join(", ", unknown)}.");
        }

        FaultReport? result = null;
        await Terminal.RunAsync("breaking", async report =>
            result = await new FaultBench(options, TimeProvider.System).RunAsync(report, cancellation));
        FaultsDisplay.Show(result!);
        if (json is not null)
        {
            await BenchDisplay.SaveAsync(json, [FaultsDisplay.ToBench(result!)], cancellation);
        }

        return result!.IsClean ? 0 : 1;
    }

    private static Option<int> Integer(string name, string description, int value) => new(name)
    {
        Description = $"{description} Default {value}.",
        DefaultValueFactory = _ => value,
        Validators = { RequirePositive },
    };

    private static void RequirePositive(OptionResult result)
    {
        if (result.Tokens is [var given] && int.TryParse(given.Value, out var number) && number < 1)
        {
            result.AddError($"{result.Option.Name} must be at least 1.");
        }
    }
}
