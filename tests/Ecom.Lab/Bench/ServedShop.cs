using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Simulator;
using Ecom.Cli.Training;

namespace Ecom.Lab.Bench;

/// <summary>Prepares a running system with a shop, a promoted recommender and its lists.</summary>
internal sealed class ServedShop(SystemClient client, IngestionTarget target)
{
    private static readonly TrainingConfig[] _models = [new("popularity"), new("item-knn"), new("blend")];
    private static readonly TimeSpan _poll = TimeSpan.FromSeconds(1);

    /// <summary>The variants of a <see cref="ServedCatalogue"/>, or null to leave the catalogue as it is.</summary>
    public int? Variants { get; init; }

    /// <summary>Uses the existing shop, or loads and trains the simulated one if there is none.</summary>
    public async Task<ImportedShop> PrepareAsync(Action<string> report, CancellationToken cancellation)
    {
        var gateway = IngestionGateway.Connect(target.Address, target.Key, TimeProvider.System);
        if (SavedShop.Load(target.GetStateFolder()) is null)
        {
            report("loading the simulated shop");
            await new SimulationRun(gateway, TimeProvider.System, target.GetStateFolder())
                .LoadHistoryAsync(new ShopOptions(), rate: 0, (_, _, _) => { }, cancellation);
            await new Backlog(client).DrainAsync(report, cancellation);
        }

        var shop = SavedShop.Load(target.GetStateFolder())
            ?? throw new SetupException("The loaded shop was not saved: run ./ecom demo.");
        if (Variants is { } variants)
        {
            report($"sending links, images, attributes and {variants:N0} variants");
            await new ServedCatalogue(shop, variants).SendAsync(gateway, cancellation);
            await new Backlog(client).DrainAsync(report, cancellation);
        }

        if (!await IsServedAsync(cancellation))
        {
            await new TrainingRuns(client, "bench").RunAsync(_models, report, cancellation);
        }

        report("waiting for the lists of every customer");
        do
        {
            // The last promotion may still be in flight.
            await Task.Delay(_poll, cancellation);
        }
        while (!await IsServedAsync(cancellation) || await IsMakingListsAsync(cancellation));

        return shop;
    }

    private async Task<bool> IsServedAsync(CancellationToken cancellation) => (await GenerationsAsync(cancellation))
        .Any(row => row?["state"]?.GetValue<string>() == "current" && row["customers"]?.GetValue<int>() > 0);

    private async Task<bool> IsMakingListsAsync(CancellationToken cancellation) =>
        (await GenerationsAsync(cancellation)).Any(row => row?["state"]?.GetValue<string>() is "pending" or "running");

    private async Task<JsonArray> GenerationsAsync(CancellationToken cancellation) =>
        await client.GetAsync("recommendation", "/v1/generations", cancellation) as JsonArray ?? [];
}
