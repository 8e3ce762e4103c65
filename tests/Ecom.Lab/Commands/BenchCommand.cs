using System.CommandLine;
using Ecom.Cli.Commands;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Lab.Bench;
using Ecom.Lab.Bench.Fraud;
using static Ecom.Lab.Commands.BenchOptions;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom bench</c></summary>
/// <remarks>
/// Returns 1 if an event is unaccounted for, lost or counted twice, a value is wrong, a read fails, or recovered state
/// differs from a rebuild. Missing a performance target does not affect the exit code.
/// </remarks>
internal static class BenchCommand
{
    private static readonly string[] _errorMetrics = ["unaccounted", "errors", "lost", "doubled", "off", "differing"];

    public static Command Create() => new("bench", "Measures the running system.")
    {
        Shop(),
        Products(),
        Ingest(),
        WebhookBenchCommand.Create(),
        Replicas(),
        Freshness(),
        Features(),
        Serve(),
        Profiles(),
        Reaction(),
        BareEndpoint(),
        Footprint(),
        ImportBenchCommand.Create(),
        Restart(),
        FullRebuild(),
        GrowthBenchCommand.Create(),
        Fraud(),
        ForecastBenchCommand.Create(),
        AudienceBenchCommand.Create(),
        AnalyticsBenchCommand.Create(),
        ConsoleCommands.Bench(),
        FaultsCommand.Create(),
    };

    private static Command Shop()
    {
        var customers = Integer("--customers", "Customers of the simulated shop.", 800, min: 10, max: 100_000);
        var json = Json();
        var command = new Command("shop", "A shop's mix of events, until every service has processed them.")
        {
            customers, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new ShopBench(context.Client, context.Target, context.Instance).RunAsync(
                    parsed.GetValue(customers), context.Report, cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Products()
    {
        var products = Integer("--products", "Products to add to the catalogue.", 50_000, min: 100, max: 1_000_000);
        var feed = Integer("--feed", "Products in the stock feed.", 20_000, min: 100, max: 1_000_000);
        var json = Json();
        var command = new Command("products", "Loading a catalogue, and selling out during a feed. Its products stay.")
        {
            products, feed, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new ProductsBench(context.Client, context.Target, context.Instance).RunAsync(
                    parsed.GetValue(products), parsed.GetValue(feed), context.Report, cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Ingest()
    {
        var seconds = Integer("--seconds", "How long events are sent.", 60, min: 1, max: 3_600);
        var batch = Integer("--batch", "Events in a request.", 100, min: 1, max: 500);
        var batches = new Option<int[]>("--batches")
        {
            Description = "Several sizes of a request, one run each: 1,20,100.",
            CustomParser = result => [.. result.Tokens.SelectMany(token => token.Value.Split(',')).Select(text =>
            {
                if (!int.TryParse(text, out var size) || size is < 1 or > 500)
                {
                    result.AddError($"--batches: {text} is not 1 to 500.");
                }

                return size;
            })],
        };
        var senders = Integer("--senders", "Maximum requests in flight.", 16, min: 1, max: 256);
        var rate = Integer("--rate", "Events a second; 0 for unlimited.", 0, min: 0, max: 1_000_000);
        var json = Json();
        var command = new Command("ingest", "Events accepted and processed to features, every one accounted for.")
        {
            seconds, batch, batches, senders, rate, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            (parsed.GetValue(batches) is { Length: > 0 } several ? several : [parsed.GetValue(batch)])
                .Select<int, Func<Context, Task<BenchResult>>>(size => context =>
                    new IngestBench(context.Client, context.Target, context.Instance).RunAsync(
                        new IngestOptions
                        {
                            Duration = TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                            BatchSize = size,
                            Senders = parsed.GetValue(senders),
                            Rate = parsed.GetValue(rate),
                        },
                        context.Report,
                        cancellation)),
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Replicas()
    {
        var seconds = Integer("--seconds", "How long events are sent in each of four runs.", 20, min: 1, max: 3_600);
        var json = Json();
        var command = new Command("replicas", "Throughput of two feature stores, compared with one.") { seconds, json };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new ReplicasBench(context.Client, context.Target, context.Instance).RunAsync(
                    TimeSpan.FromSeconds(parsed.GetValue(seconds)), context.Report, cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Freshness()
    {
        var seconds = Integer("--seconds", "How long probes are sent.", 60, min: 1, max: 3_600);
        var rate = Integer("--rate", "Events a second besides the probes.", 2_500, min: 0, max: 1_000_000);
        var batch = Integer("--batch", "Events in a request besides the probes.", 100, min: 1, max: 500);
        var json = Json();
        var command = new Command("freshness", "From an event's request to its online feature, under load.")
        {
            seconds, rate, batch, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new FreshnessBench(context.Client, context.Target).RunAsync(
                    new IngestOptions
                    {
                        Duration = TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                        BatchSize = parsed.GetValue(batch),
                        Senders = 64,
                        Rate = parsed.GetValue(rate),
                    },
                    context.Report,
                    cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Features()
    {
        var seconds = Integer("--seconds", "How long each kind of read lasts.", 20, min: 1, max: 3_600);
        var rate = Integer("--rate", "Reads a second.", 200, min: 1, max: 100_000);
        var json = Json();
        var command = new Command("features", "Online reads of about 50 features, and of 100 customers at once.")
        {
            seconds, rate, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new FeaturesBench(context.Client, context.Target).RunAsync(
                    parsed.GetValue(rate),
                    TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                    context.Report,
                    cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Serve()
    {
        var seconds = Integer("--seconds", "How long each measurement lasts.", 20, min: 1, max: 3_600);
        var rate = Integer("--rate", "Requests a second of the open loop.", 1_000, min: 1, max: 100_000);
        var turns = Integer("--turns", "Turns of service and bare endpoint.", 5, min: 1, max: 100);
        var variants = Integer("--variants", "Variants to add to the catalogue for good.", 0, min: 0, max: 1_000_000);
        var json = Json();
        var command = new Command(
            "serve",
            "Speed and memory of recommendations and ranking. Overwrites products' links, images and attributes.")
        {
            seconds, rate, turns, variants, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new ServeBench(
                    context.Client, context.Target, context.Instance, parsed.GetValue(variants)).RunAsync(
                    parsed.GetValue(rate),
                    TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                    parsed.GetValue(turns),
                    context.Report,
                    cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Profiles()
    {
        var seconds = Integer("--seconds", "How long profiles are read.", 20, min: 1, max: 3_600);
        var rate = Integer("--rate", "Profiles a second.", 1_000, min: 1, max: 100_000);
        var json = Json();
        var command = new Command("profiles", "Profiles of customers with their predictions.")
        {
            seconds, rate, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new ProfilesBench(context.Client).RunAsync(
                    parsed.GetValue(rate),
                    TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                    context.Report,
                    cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Reaction()
    {
        var customers = Integer("--customers", "Customers of each kind of event.", 100, min: 1, max: 10_000);
        var json = Json();
        var command = new Command("reaction", "From an event to the recommendations and predictions that follow.")
        {
            customers, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new ReactionBench(context.Client, context.Target).RunAsync(
                    parsed.GetValue(customers), context.Report, cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Fraud()
    {
        var seconds = Integer("--seconds", "How long each part lasts.", 30, min: 1, max: 3_600);
        var rate = Integer("--rate", "Payments a second of the open loops.", 300, min: 1, max: 100_000);
        var inFlight = Integer("--in-flight", "Payments in flight.", 256, min: 1, max: 10_000);
        var history = Integer("--history", "Payments of 60 days to begin with.", 20_000, min: 0, max: 10_000_000);
        var model = new Option<bool>("--model")
        {
            Description = "Activates a model that decides at random: only for a system with no other use.",
        };
        var afterLoad = new Option<bool>("--after-load")
        {
            Description = "Also loads a simulated shop, which stays, and measures the minute after that.",
        };
        var backtest = new Option<bool>("--backtest")
        {
            Description = "A rule over stored decisions instead, in a system made for it and deleted afterwards.",
        };
        var payments = Integer("--payments", "Stored decisions of --backtest.", 1_750_000, min: 5_000, max: 2_000_000);
        var json = Json();
        var command = new Command("fraud", "Decisions on payments: in process, by request, from bus to bus.")
        {
            seconds, rate, inFlight, history, model, afterLoad, backtest, payments, json,
        };
        command.SetAction((parsed, cancellation) =>
        {
            var options = new FraudBenchOptions
            {
                Duration = TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                Rate = parsed.GetValue(rate),
                InFlight = parsed.GetValue(inFlight),
                History = parsed.GetValue(history),
                WithModel = parsed.GetValue(model),
                AfterLoad = parsed.GetValue(afterLoad),
            };
            var file = parsed.GetValue(json);
            return parsed.GetValue(backtest)
                ? ShowAsync(
                    async report => [await BacktestBench.RunAsync(parsed.GetValue(payments), report, cancellation)],
                    file,
                    cancellation)
                : RunAsync(
                    [
                        context => new FraudBench(context.Client, context.Target, context.Instance)
                            .RunAsync(options, context.Report, cancellation),
                    ],
                    file,
                    cancellation);
        });
        return command;
    }

    // A process of its own, started by the benchmark that needs it.
    private static Command BareEndpoint()
    {
        var command = new Command(BareRedisEndpoint.Verb, "The baseline endpoint for serve.") { Hidden = true };
        command.SetAction(async (_, _) =>
        {
            await BareRedisEndpoint.ServeAsync(Terminal.Write);
            return 0;
        });
        return command;
    }

    private static Command Footprint()
    {
        var cold = new Option<bool>("--cold") { Description = "Stops everything first and times the start." };
        var json = Json();
        var command = new Command("footprint", "Memory, CPU and transactions when idle.") { cold, json };
        command.SetAction((parsed, cancellation) => ShowAsync(
            async report =>
            [
                await new FootprintBench(new InstanceDirectory(Repository.MainInstance)).RunAsync(
                    parsed.GetValue(cold), report, cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command Restart()
    {
        var rounds = Integer("--rounds", "How often the system is stopped, started and broken.", 5, min: 1, max: 100);
        var json = Json();
        var command = new Command(
            "restart", "Stops and starts the system, and kills its Redis under load: seconds until full recovery.")
        {
            rounds, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new RestartBench(context.Client, context.Target, context.Instance, TimeProvider.System)
                    .RunAsync(parsed.GetValue(rounds), context.Report, cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static Command FullRebuild()
    {
        var service = new Option<string?>("--service") { Description = "Only this one. Default both." };
        service.AcceptOnlyFromAmong(Rebuild.Comparable);
        var seconds = Integer("--seconds", "How long reads, and writes, are measured.", 10, min: 1, max: 600);
        var json = Json();
        var command = new Command("rebuild", "Speed of a full rebuild, and read and write performance during one.")
        {
            service, seconds, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            [
                context => new RebuildBench(context.Client, context.Target, context.Instance).RunAsync(
                    parsed.GetValue(service) is { } one ? [one] : Rebuild.Comparable,
                    TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                    context.Report,
                    cancellation),
            ],
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    public static async Task<int> RunAsync(
        IEnumerable<Func<Context, Task<BenchResult>>> benches, string? json, CancellationToken cancellation)
    {
        var instance = RunningSystem.Require();
        using var client = new SystemClient(instance);
        var target = IngestionTarget.Resolve(null, null, "simulator", instance);
        await SampleShopGuard.ClaimAsync(target, cancellation);
        return await ShowAsync(
            async report =>
            {
                var results = new List<BenchResult>();
                foreach (var bench in benches)
                {
                    results.Add(await bench(new Context(instance, client, target, report)));
                }

                return results;
            },
            json,
            cancellation);
    }

    /// <summary>Measures, shows the results and saves them.</summary>
    /// <returns>The exit code.</returns>
    public static async Task<int> ShowAsync(
        Func<Action<string>, Task<IReadOnlyList<BenchResult>>> measure, string? json, CancellationToken cancellation)
    {
        IReadOnlyList<BenchResult> results = [];
        await Terminal.RunAsync("measuring", async report => results = await measure(report));
        BenchDisplay.Show(results);
        if (json is not null)
        {
            await BenchDisplay.SaveAsync(json, results, cancellation);
        }

        return results.All(result => _errorMetrics.All(fault => result.Metrics.GetValueOrDefault(fault) == 0)) ? 0 : 1;
    }

    public sealed record Context(
        InstanceDirectory Instance, SystemClient Client, IngestionTarget Target, Action<string> Report);
}
