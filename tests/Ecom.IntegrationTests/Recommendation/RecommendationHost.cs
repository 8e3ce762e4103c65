using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.IntegrationTests.Lending;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Runs the recommendation service, which has no model until one is promoted.</summary>
internal sealed class RecommendationHost : IAsyncDisposable
{
    private readonly string _storage = Directory.CreateTempSubdirectory("ecom-rules-").FullName;
    private readonly ConsumedMessages _messages = new();
    private ModelServer? _models;
    private LentHost _host = null!;
    private ConnectHandle _observer = null!;

    public ServiceHost Service => _host.Service;

    public ModelServer Models => _models!;

    public HttpClient Read { get; private set; } = null!;

    public HttpClient Ops { get; private set; } = null!;

    /// <summary>Gets the clock of the service, or null for the system clock.</summary>
    public SetClock? Clock { get; private init; }

    public static async Task<RecommendationHost> StartAsync(
        SetClock? clock = null, params (string Key, string Value)[] settings)
    {
        var host = new RecommendationHost { Clock = clock };
        host._models = await ModelServer.StartAsync();
        var configuration = new Dictionary<string, string?>
        {
            ["Services:Training"] = host._models.Address,
            ["Storage:Path"] = host._storage,
            ["Recommendation:PopularInterval"] = "00:00:01",
            ["Recommendation:SegmentInterval"] = "00:00:01",
            ["Recommendation:RedisTimeout"] = "00:01:00",
        };
        foreach (var (key, value) in settings)
        {
            configuration[key] = value;
        }

        host._host = await LentHost.BorrowAsync("recommendation", clock ?? TimeProvider.System, configuration);
        host._observer = host.Service.Services.GetRequiredService<IBus>().ConnectConsumeObserver(host._messages);
        host.Read = host.Service.CreateClient("read");
        host.Ops = host.Service.CreateClient("ops");
        return host;
    }

    public async Task<ServiceHost> StartReplicaAsync()
    {
        var replica = await _host.StartReplicaAsync();
        replica.Services.GetRequiredService<IBusControl>().ConnectConsumeObserver(_messages);
        return replica;
    }

    /// <summary>Disposes the host and stops its service, which otherwise keeps running for the next test.</summary>
    public ValueTask StopAsync()
    {
        _host.Retire();
        return DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _observer.Disconnect();
        await _host.ReturnAsync();
        await _models!.DisposeAsync();
        Directory.Delete(_storage, recursive: true);
    }

    public Task<NpgsqlConnection> ConnectAsync() =>
        Service.Services.GetRequiredService<NpgsqlDataSource>().OpenConnectionAsync().AsTask();

    public async Task<Recommended> QueryAsync(string query) =>
        (await Read.GetFromJsonAsync<Recommended>($"/v1/recommendations?{query}"))!;

    /// <summary>Waits until the service is quiet, and asserts that its response meets a condition.</summary>
    public async Task<Recommended> QueryAsync(string query, Func<Recommended, bool> fits)
    {
        await SettleAsync();
        var response = await QueryAsync(query);
        Assert.True(fits(response), JsonSerializer.Serialize(response));
        return response;
    }

    public Task PublishAsync(object message)
    {
        var id = message switch
        {
            OrderPlaced order => order.EventId,
            InteractionsRecorded recorded => recorded.Interactions[0].EventId,
            _ => Guid.NewGuid(),
        };
        _messages.Expect(id);
        return Service.Services.GetRequiredService<IBus>().Publish(
            message, message.GetType(), context => context.MessageId = id);
    }

    /// <summary>Waits until all published messages are consumed.</summary>
    public Task ConsumedAsync() => _messages.WaitAsync();

    /// <summary>Waits until the service is quiet.</summary>
    public async Task SettleAsync()
    {
        await ConsumedAsync();
        await _host.SettleAsync();
    }

    /// <summary>Promotes a model fitted to these baskets, and waits until it is served.</summary>
    public Task PromoteAsync(params string[][] baskets) => PromoteAsync(mix: null, baskets);

    public async Task PromoteAsync(Ecom.Recommendation.Lists.ShopMix? mix, params string[][] baskets)
    {
        // An event that arrives together with a model reaches a list only after the visitor's next request.
        await ConsumedAsync();
        await PublishAsync(_models!.Offer(version: 1, baskets, mix));
        await QueryAsync("placement=home", response => response.Model is not null);
    }

    /// <summary>Promotes a model fitted to these ratings, and waits until it is served.</summary>
    public async Task PromoteRatingsAsync(IEnumerable<(int User, string Item, float Rating)> ratings)
    {
        await PublishAsync(_models!.OfferRatings(version: 1, [.. ratings]));
        await SettleAsync();
    }

    /// <summary>Creates a placement and waits until it can be requested.</summary>
    public async Task PlaceAsync(string name, object placement)
    {
        using var made = await Ops.PutAsJsonAsync($"/v1/placements/{name}", placement);
        made.EnsureSuccessStatusCode();
        await SettleAsync();
    }

    public async Task SendCatalogueAsync(params ProductChanged[] products)
    {
        await Task.WhenAll(products.Select(PublishAsync));
        await SettleAsync();
    }

    public static ProductChanged Product(
        string id, string? brand = null, string? category = null, long? price = null, int? stock = 10) => new()
        {
            EventId = Guid.NewGuid(),
            ProductId = id,
            Version = 1,
            Name = $"Product {id}",
            Brand = brand,
            Category = category,
            Price = price is { } amount ? Pounds(amount) : null,
            Stock = stock,
            ChangedAt = DateTimeOffset.UnixEpoch,
            ReceivedAt = DateTimeOffset.UnixEpoch,
            PartitionKey = id,
        };

    public static Interaction Act(
        InteractionKind kind, string visitor, string product, string? response, DateTimeOffset at) => new()
        {
            EventId = Guid.NewGuid(),
            Kind = kind,
            AnonymousId = visitor,
            ProductId = product,
            RecommendationId = response,
            Source = new Source(),
            OccurredAt = at,
            ReceivedAt = at,
            PartitionKey = visitor,
        };

    public static OrderPlaced Order(
        string? customer, string? visitor, DateTimeOffset at, params (string Product, long Pounds)[] lines) => new()
        {
            EventId = Guid.NewGuid(),
            OrderId = Guid.NewGuid().ToString("N"),
            CustomerId = customer,
            AnonymousId = visitor,
            Lines = [.. lines.Select(line => new OrderLine
            {
                ProductId = line.Product,
                Quantity = 1,
                UnitPrice = Pounds(line.Pounds),
            })],
            Total = Pounds(lines.Sum(line => line.Pounds)),
            Source = new Source(),
            PlacedAt = at,
            ReceivedAt = at,
            PartitionKey = customer ?? visitor ?? "none",
        };

    public static OrderCancelled Cancellation(OrderPlaced order) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = order.OrderId,
        CancelledAt = order.PlacedAt,
        ReceivedAt = order.PlacedAt,
        PartitionKey = order.PartitionKey,
    };

    private static Money Pounds(long amount) => new()
    {
        Amount = amount * 100,
        Currency = "GBP",
        BaseAmount = amount * 100,
        BaseCurrency = "GBP",
    };
}

/// <summary>A response as a storefront reads it.</summary>
internal sealed record Recommended
{
    public required string RecommendationId { get; init; }

    public required List<ResponseItem> Items { get; init; }

    public string? Experiment { get; init; }

    public string? Arm { get; init; }

    public bool ControlGroup { get; init; }

    public ResponseModel? Model { get; init; }

    public string? Next { get; init; }

    public string[]? Unavailable { get; init; }

    public string[] Products => [.. Items.Select(item => item.ProductId)];
}

/// <summary>One product in a response.</summary>
internal sealed record ResponseItem
{
    public required string ProductId { get; init; }

    public required string Source { get; init; }

    public string? Url { get; init; }

    public string? ImageUrl { get; init; }

    public required ResponseReason Reason { get; init; }
}

/// <summary>The reason why a product is recommended.</summary>
internal sealed record ResponseReason
{
    public required string Code { get; init; }

    public required string Text { get; init; }

    public string? ProductId { get; init; }
}

/// <summary>The model that produced a response.</summary>
internal sealed record ResponseModel
{
    public required int Version { get; init; }
}
