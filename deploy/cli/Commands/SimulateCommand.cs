using System.CommandLine;
using Ecom.Cli.Import;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Import.Sending;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom simulate</c></summary>
internal static class SimulateCommand
{
    // High enough to show activity on every console page, and low enough for a small machine.
    private const double DefaultLiveRate = 20;

    private static readonly Option<string?> _shop = ShopOption.Create();
    private static readonly Option<int?> _customers = new("--customers")
    {
        Description = "The number of customers. Default: 800, or 2,000 in the fashion shop.",
    };

    private static readonly Option<int?> _days = new("--days")
    {
        Description = "Days of history. Default: 180, 1,096 in the fashion shop, or the last 2 with --on-top.",
    };

    private static readonly Option<int?> _seed = new("--seed") { Description = "The random seed. Default: 1." };
    private static readonly Option<double?> _rate = new("--rate")
    {
        Description = "Maximum events per second. Default: unlimited, or 20 with --live.",
    };

    private static readonly Option<int?> _live = new("--live")
    {
        Description = "Streams live events for this many seconds.",
    };

    private static readonly Option<bool> _onTop = new("--on-top")
    {
        Description = "Adds stock, visits, payments, feedback and a fraud ring to the shop that was simulated last.",
    };

    private static readonly Option<string?> _url = new("--url")
    {
        Description = "URL of the ingestion service. Default: the running system.",
    };

    private static readonly Option<string?> _key = new("--key") { Description = "API key with the scope ingest." };
    private static readonly Option<bool> _json = new("--json")
    {
        Description = "Prints JSON instead of progress and a table.",
    };

    public static Command Create()
    {
        var command = new Command("simulate", "Sends a simulated shop's events: a history, additions or a live stream.")
        {
            _shop, _customers, _days, _seed, _rate, _live, _onTop, _url, _key, _json,
        };
        var rules = command.Validators;
        rules.Refuse(result => result.GetValue(_customers) < 10, "--customers must be at least 10.");
        rules.Refuse(result => result.GetValue(_onTop) && result.GetValue(_days) < 1, "--days must be at least 1.");
        rules.Refuse(result => !result.GetValue(_onTop) && result.GetValue(_days) < 14, "--days must be at least 14.");
        rules.Refuse(result => result.GetValue(_live) <= 0, "--live must be positive.");
        rules.Refuse(result => result.GetValue(_rate) <= 0, "--rate must be positive.");
        rules.Refuse(
            result => result.GetResult(_shop) is not null
                && (result.GetValue(_onTop) || result.GetValue(_live) is not null),
            "--live and --on-top continue the shop that was loaded last. Leave out --shop.");
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var target = IngestionTarget.Resolve(parsed.GetValue(_url), parsed.GetValue(_key), "simulator");
        await SampleShopGuard.ClaimAsync(target, cancellation);
        var gateway = IngestionGateway.Connect(target.Address, target.Key, TimeProvider.System);
        var run = new SimulationRun(gateway, TimeProvider.System, target.GetStateFolder());
        var report = await TransferDisplay.RunAsync(
            parsed.GetValue(_json), progress => TransferAsync(run, parsed, progress, cancellation));
        return TransferDisplay.Show(report, parsed.GetValue(_json));
    }

    private static Task<ImportReport> TransferAsync(
        SimulationRun run, ParseResult parsed, Action<string, int, int> progress, CancellationToken cancellation)
    {
        var seed = parsed.GetValue(_seed) ?? 1;
        var rate = parsed.GetValue(_rate);
        var days = parsed.GetValue(_days);
        if (parsed.GetValue(_live) is { } seconds)
        {
            return run.StreamAsync(
                seed, rate ?? DefaultLiveRate, TimeSpan.FromSeconds(seconds), progress, cancellation);
        }

        if (parsed.GetValue(_onTop))
        {
            var onTop = new OnTopOptions { Seed = seed };
            return run.RunOnTopAsync(
                onTop with { Days = days ?? onTop.Days }, rate ?? 0, progress, cancellation);
        }

        if (parsed.GetValue(_shop) == ShopOption.Fashion)
        {
            var fashion = new FashionOptions { Seed = seed };
            progress("Generating", 0, 0);
            var shop = run.GenerateFashion(fashion with
            {
                Customers = parsed.GetValue(_customers) ?? fashion.Customers,
                Days = days ?? fashion.Days,
            });
            return run.SendFashionAsync(shop, _ => true, rate ?? 0, progress, cancellation);
        }

        var history = new ShopOptions { Seed = seed };
        history = history with
        {
            Customers = parsed.GetValue(_customers) ?? history.Customers,
            Days = days ?? history.Days,
        };
        return run.LoadHistoryAsync(history, rate ?? 0, progress, cancellation);
    }
}
