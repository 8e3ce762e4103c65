using System.Text.Json;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Models;
using Ecom.Contracts.Orders;
using Ecom.IntegrationTests.Ingestion;
using Ecom.IntegrationTests.Training;
using Ecom.Messaging.Fills;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.BuyAgain;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Sends the fashion shop through ingestion, trains the blend on it, and serves that model.</summary>
public sealed class FashionFixture : IAsyncLifetime
{
    private readonly Backends _backends = new();
    private PooledVirtualHost _broker = null!;
    private ServiceHost _ingestion = null!;

    public FashionHistory Shop { get; } =
        FashionShop.Generate(new FashionOptions { Customers = 750, Days = 130 }, new DateOnly(2025, 6, 1));

    internal TrainingFixture Training { get; private set; } = null!;

    internal RecommendationHost Host { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        await _backends.InitializeAsync();
        var messages = await IngestAsync();
        var products = messages.OfType<ProductChanged>().GroupBy(one => one.ProductId, (_, all) => all.Last()).ToList();
        Training = await TrainingFixture.StartAsync(_backends, ("Services:Ingestion", $"{_ingestion.Address}"));
        await Task.WhenAll(products.Select(one => Training.PublishAsync(one with { IsStockOnly = false })));
        await Training.ConsumedAsync();

        // This is how an upgrade finds the products.
        await Training.ExecuteAsync(
            "update products set group_id = null, version = version - 1; insert into pending_fills select 'catalogue'");
        await JobCycle.RunAsync<FillJob>(Training.Service);
        Training.Interactions = PlantedTastes.ToBody(messages.SelectMany(ToLines));
        var training = Training.TrainAsync("blend", new { searchSeconds = 1 });

        Host = await RecommendationHost.StartAsync(
            new SetClock(Shop.LiveFrom),
            ("Services:Training", $"{Training.Service.Address}"),
            ("Recommendation:TogetherInterval", "00:00:01"));
        var rest = messages.Where(
            one => one is InteractionsRecorded or OrderPlaced or OrderChanged or OrderCancelled or OrderRefunded);
        foreach (var batch in products.Concat(rest).Chunk(500))
        {
            await Task.WhenAll(batch.Select(Host.PublishAsync));
            await Host.ConsumedAsync();
        }

        await JobCycle.RunAsync<RepurchaseLoader>(Host.Service);
        await training;
        await Host.PublishAsync(await Training.ReceiveAsync<ModelPromoted>(_ => true));
        await Host.QueryAsync("placement=home", response => response.Model is not null);
        await JobCycle.RunAsync<CoPurchaseLoader>(Host.Service);
    }

    public async Task DisposeAsync()
    {
        await Host.DisposeAsync();
        await Training.DisposeAsync();
        await _ingestion.DisposeAsync();
        _broker.Dispose();
        await _backends.DisposeAsync();
    }

    // The rows that the feature store derives from a message.
    private static IEnumerable<string> ToLines(object message) => message switch
    {
        OrderPlaced order => order.Lines.Select(
            line => ToLine(order.CustomerId, order.AnonymousId, line.ProductId, "purchase", 5, order.PlacedAt)),
        InteractionsRecorded recorded => recorded.Interactions.Where(one => one.Kind == InteractionKind.ProductViewed)
            .Select(one => ToLine(one.CustomerId, one.AnonymousId, one.ProductId, "view", 1, one.OccurredAt)),
        _ => [],
    };

    private static string ToLine(
        string? customerId, string? anonymousId, string? productId, string kind, int weight, DateTimeOffset at) =>
        JsonSerializer.Serialize(new { customerId, anonymousId, productId, kind, weight, at });

    // Ingestion has its own broker, so that the fixture knows when each service has consumed everything.
    private async Task<List<object>> IngestAsync()
    {
        _broker = await _backends.BorrowVirtualHostAsync("ingestion");
        _ingestion = await FashionMessages.StartIngestionAsync(_backends, _broker);
        return await FashionMessages.ReadAsync(_ingestion, Shop);
    }
}
