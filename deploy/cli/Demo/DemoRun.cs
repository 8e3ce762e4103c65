using System.Text.Json.Nodes;
using Ecom.Cli.Commands;
using Ecom.Cli.Import;
using Ecom.Cli.Services;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Cli.Training;
using Ecom.Import.Sending;

namespace Ecom.Cli.Demo;

/// <summary>Runs the demo: starts the system, loads a shop, trains the models and queries every service.</summary>
internal sealed class DemoRun(DemoOptions options, TimeProvider clock)
{
    private const int LabelMaturityDays = 40;
    private const int MinimumFrauds = 10;

    // Recent views by strangers are much of the data, so only a large test share contains enough returning buyers.
    public static readonly IReadOnlyList<TrainingConfig> Models =
        [new("popularity"), new("blend", new { searchSeconds = 2, testShare = 0.5 }), .. OtherModels];

    // Each recommender must beat the champion and the baseline on held-out data, so the best one ends up serving.
    private static readonly IReadOnlyList<TrainingConfig> _modelsForFile =
        [new("popularity"), new("item-knn"), new("als"), new("blend", new { searchSeconds = 20 }), .. OtherModels];

    private readonly Installation _installation = options.Instance;
    private readonly string _stateFolder = options.Instance.ImportFolder;

    private delegate Task<ImportReport> Transfer(Action<string, int, int> progress);

    /// <summary>
    /// The fraud training configuration. The payments of a small shop have few frauds, and half of the disputes take
    /// over a month, so it requires fewer frauds per split and uses small trees. The trainer chooses the split lengths.
    /// </summary>
    public static TrainingConfig Fraud => new(
        "fraud-trees",
        new { LabelMaturityDays, MinimumFrauds, Trees = 60, Depth = 3, LearningRate = 0.05 },
        MustSucceed: false)
    {
        FallbackOptions = new { LabelMaturityDays, MinimumFrauds },
    };

    private static TrainingConfig[] OtherModels => [Fraud, new("segments"), new("purchases", MustSucceed: false)];

    public async Task<DemoSummary> RunAsync(CancellationToken cancellation)
    {
        var started = clock.GetTimestamp();
        await Terminal.RunAsync("starting", report => StartAsync(report, cancellation));
        var target = IngestionTarget.Resolve(null, null, "simulator", _installation);
        await SampleShopGuard.ClaimAsync(target, cancellation);
        if (options.Data is not null)
        {
            await SampleShopGuard.ClaimAsync(target, cancellation, sender: "importer");
        }

        using var client = new SystemClient(_installation);
        await using var progress = new DemoProgress(client, options, clock);
        await progress.StartAsync(cancellation);
        Terminal.Write("The console is up. Open it with this link, and watch the shop load.");
        Terminal.Write($"  {await SignInLink.CreateAsync(client, cancellation)}");

        var simulation = CreateSimulation(progress.StartedAt);
        var fashion = options.Fashion is null ? null : simulation.GenerateFashion(options.Fashion);
        if (fashion is not null)
        {
            await FashionPlans.AddSuppliersAsync(client, clock, cancellation);
        }

        // Contact details are only kept from events that arrive after the shop has chosen to store them.
        if (options.IsDefaultShop)
        {
            await DemoSettings.AddAsync(client, isSimulated: true, cancellation);
        }

        await DemoLookups.AddAsync(client, cancellation);
        var (sendHistory, sendLastDays) = ChooseShop(simulation, fashion, progress.StartedAt, cancellation);
        var backlog = new Backlog(client) { OnProgress = progress.Advance };
        var history = await SendAsync("sending the history", upTo: 35, sendHistory);

        // Fraud processes a history in order, which takes longest. The other models are trained meanwhile.
        var others = new Backlog(client) { Services = [.. backlog.Services.Where(name => name != "fraud")] };
        await StepAsync("processing the history", upTo: 40, report => others.DrainAsync(report, cancellation));
        string? noFraudModel = null;
        await StepAsync("training", upTo: 70, async report =>
            noFraudModel = await TrainAsync(client, progress, report, cancellation));

        var onTop = await SendAsync("sending the last days", upTo: 72, sendLastDays);
        await StepAsync("processing the last days", upTo: 76, report => backlog.DrainAsync(report, cancellation));
        await StepAsync("preparing lists and forecasts", upTo: 82, async report =>
        {
            if (fashion is not null)
            {
                await FashionPlans.AddAsync(client, fashion, clock, cancellation);
            }

            await new FirstDecisions(client).PrepareAsync(report, cancellation);
        });
        await StepAsync("adding sample work", upTo: 96, _ =>
            DemoContent.AddAsync(client, clock, isSimulated: options.Data is null, cancellation));
        await StepAsync("collecting the results", upTo: 99, async report =>
        {
            // The other shops leave it to the user to apply the winner.
            if (options.IsDefaultShop)
            {
                await DemoRecommendations.FinishExperimentAsync(client, cancellation);
            }

            await backlog.DrainAsync(report, cancellation);
        });

        var shop = SavedShop.Load(_stateFolder)
            ?? throw new SetupException("The loaded shop was not saved: run the demo again.");

        // In a repeated demo, the products are duplicates, which the report does not count.
        history = history.Products > 0 ? history : history with { Products = shop.Products.Count };
        var results = await new DemoResults(client).CollectAsync(
            history, onTop, shop, () => clock.GetElapsedTime(started).TotalSeconds, cancellation);
        await progress.FinishAsync(cancellation);
        return results with { NoFraudModel = noFraudModel, IsImported = options.Data is not null };

        Task StepAsync(string title, int upTo, Func<Action<string>, Task> work) => Terminal.RunAsync(title, report =>
        {
            progress.Begin(title, upTo);
            report(title);
            return work(report);
        });

        Task<ImportReport> SendAsync(string title, int upTo, Transfer transfer)
        {
            progress.Begin(title, upTo);
            return TransferDisplay.RunAsync(silent: false, show => transfer((stage, sent, all) =>
            {
                progress.Advance(all == 0 ? 0 : (double)sent / all);
                show(stage, sent, all);
            }));
        }
    }

    private async Task StartAsync(Action<string> report, CancellationToken cancellation)
    {
        if (_installation.Local is { } instance)
        {
            await new EcomSystem(instance).UpAsync(options.Up, report, cancellation);
            return;
        }

        // A wrong address or key must show before anything is loaded.
        using var client = new SystemClient(_installation);
        await client.GetAsync<JsonNode>("console", "/v1/keys?limit=1", cancellation);
        foreach (var service in ServiceDefinition.All)
        {
            if (await ServiceProbe.ReadAsync(_installation, service.Name, cancellation) is { Responds: false } status)
            {
                throw new SetupException($"{status.Problem} Run the demo once ./ecom status shows all services ready.");
            }
        }

        report($"loading the demo into {client.Address("ingestion")}");
    }

    // The last days are sent after the training, so that the models decide on them.
    private (Transfer History, Transfer LastDays) ChooseShop(
        SimulationRun simulation, FashionHistory? fashion, DateTimeOffset end, CancellationToken cancellation)
    {
        if (fashion is not null)
        {
            return (
                show => simulation.SendFashionAsync(fashion, at => at < fashion.LiveFrom, 0, show, cancellation),
                show => simulation.SendFashionAsync(fashion, at => at >= fashion.LiveFrom, 0, show, cancellation));
        }

        if (options.Data is { } file)
        {
            return (show => ImportAsync(file, show, cancellation), SendOnTopAsync);
        }

        if (options.Shop is { } size)
        {
            return (show => simulation.LoadHistoryAsync(size, rate: 0, show, cancellation), SendOnTopAsync);
        }

        var (past, live) = GrowingShop.Generate(options.Seed, end);
        return (
            show => simulation.SendShopAsync(past, rate: 0, show, cancellation),
            show => simulation.SendShopAsync(live, rate: 0, show, cancellation));

        Task<ImportReport> SendOnTopAsync(Action<string, int, int> show) => simulation.RunOnTopAsync(
            new OnTopOptions { Seed = options.Seed, Campaign = "anniversary" }, rate: 0, show, cancellation);
    }

    private async Task<ImportReport> ImportAsync(
        string file, Action<string, int, int> progress, CancellationToken cancellation)
    {
        var target = IngestionTarget.Resolve(null, null, "importer", _installation);
        var shop = await ShopSettingsLookup.FindAsync(target, cancellation);
        return await new ShopImport(target, [file], _stateFolder, clock)
            .RunAsync(shop, moveToPresent: !options.KeepDates, progress, cancellation);
    }

    // Returns the reason why there is no fraud model, or null.
    private async Task<string?> TrainAsync(
        SystemClient client, DemoProgress progress, Action<string> report, CancellationToken cancellation)
    {
        var training = new TrainingRuns(client, "demo") { OnProgress = progress.Advance };
        var models = (options.Models ?? (options.Data is null ? Models : _modelsForFile))
            .ToLookup(one => one.Trainer == Fraud.Trainer);
        var fraud = TrainFraudAsync();
        await Task.WhenAll(training.RunAsync([.. models[false]], report, cancellation), fraud);

        // A rule in shadow mode counts only the payments that follow it.
        await Task.WhenAll(
            DemoContent.CheckModelsAsync(client, cancellation), DemoRules.AddAsync(client, CancellationToken.None));
        return await fraud;

        async Task<string?> TrainFraudAsync()
        {
            await new Backlog(client) { Services = ["fraud"] }.DrainAsync(report, cancellation);
            return (await training.RunAsync([.. models[true]], report, cancellation)).Values.FirstOrDefault();
        }
    }

    // A repeated demo simulates up to the same time, so the events that have already arrived are duplicates.
    private SimulationRun CreateSimulation(DateTimeOffset end)
    {
        var target = IngestionTarget.Resolve(null, null, "simulator", _installation);
        var gateway = IngestionGateway.Connect(target.Address, target.Key, clock);
        return new SimulationRun(gateway, new StoppedClock(end), _stateFolder);
    }

    private sealed class StoppedClock(DateTimeOffset now) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => now;
    }
}
