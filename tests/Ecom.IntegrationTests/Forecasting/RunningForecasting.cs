using System.Net;
using Dapper;
using Ecom.Api.Forecasting;
using Ecom.Contracts;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Forecasting.Refresh;
using Ecom.Forecasting.Reorders;
using Ecom.IntegrationTests.Lending;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Runs forecasting with its own broker and database, on the morning after the shop's last day.</summary>
internal sealed class RunningForecasting : IAsyncDisposable
{
    public static readonly DateTimeOffset LastDay = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    private readonly ConsumedMessages _messages = new();
    private LentHost _host = null!;
    private ConnectHandle _observer = null!;
    private int _versions;

    public SetClock Clock { get; } = new(LastDay.AddHours(20));

    public ServiceHost Service => _host.Service;

    public static async Task<RunningForecasting> StartAsync(params (string Key, string Value)[] settings)
    {
        var configuration = new Dictionary<string, string?>
        {
            ["Forecasting:ReorderInterval"] = "00:00:01",
            ["Forecasting:BacktestProducts"] = "0",
        };
        foreach (var (key, value) in settings)
        {
            configuration[key] = value;
        }

        var shop = new RunningForecasting();
        shop._host = await LentHost.BorrowAsync("forecasting", shop.Clock, configuration);
        shop._observer = shop.Observe(shop.Service);
        return shop;
    }

    /// <param name="backends">Provides the database.</param>
    /// <param name="store">Fills the database, given its connection string, before the service starts.</param>
    /// <param name="more">Further settings.</param>
    public static async Task<RunningForecasting> StartAsync(
        Backends backends, Func<string, Task> store, params (string Key, string Value)[] more)
    {
        var database = (await backends.CreateEmptyDatabaseAsync("forecasting")).ConnectionString;
        await store(database);
        return await StartAsync([("ConnectionStrings:Postgres", database), .. more]);
    }

    public async Task<ServiceHost> StartReplicaAsync()
    {
        var replica = await _host.StartReplicaAsync();
        Observe(replica);
        return replica;
    }

    /// <summary>Restarts the service with a changed setting.</summary>
    public async Task RestartAsync(string setting, string value)
    {
        await ConsumedAsync();
        await _host.RestartAsync(() => _host.Settings[setting] = value);
        Observe(Service);
    }

    public async ValueTask DisposeAsync()
    {
        _observer.Disconnect();
        await _host.ReturnAsync();
    }

    /// <summary>
    /// Publishes one order a day, ending on <see cref="LastDay"/> or the given number of days before it.
    /// </summary>
    public async Task SellAsync(string product, int days, Func<DateTimeOffset, int> unitsOn, int until = 0)
    {
        await Task.WhenAll(Enumerable.Range(until, days).Select(back =>
        {
            var day = LastDay.AddDays(-back);
            return PublishAsync(Order($"{product}-{back}", product, unitsOn(day), day));
        }));
        await ConsumedAsync();
    }

    public Task PublishAsync<T>(T message)
        where T : class
    {
        var id = Guid.NewGuid();
        _messages.Expect(id);
        return Service.Services.GetRequiredService<IBus>().Publish(message, context => context.MessageId = id);
    }

    /// <summary>Waits until all published messages are consumed.</summary>
    public Task ConsumedAsync() => _messages.WaitAsync();

    /// <summary>Waits until the service is quiet.</summary>
    public async Task SettleAsync()
    {
        await ConsumedAsync();

        // The updates of forecasts pause in proportion to their duration.
        await Eventually.BeTrueAsync(async () => await CountAsync("stale_forecasts") == 0);
        await _host.SettleAsync();
    }

    /// <summary>Runs a forecast on all current data, and asserts that the product's meets a condition.</summary>
    public async Task<Forecast> ForecastAsync(string product, Func<Forecast, bool> fits)
    {
        await ForecastAllAsync();
        var forecast = await ReadAsync<Forecast>($"/v1/products/{product}/forecast");
        Assert.True(fits(forecast), $"{forecast}");
        return forecast;
    }

    /// <summary>Runs a forecast on all current data, and asserts that the product gets none.</summary>
    public async Task NoForecastAsync(string product)
    {
        await ForecastAllAsync();
        using var response = await Service.CreateClient("read").GetAsync($"/v1/products/{product}/forecast");
        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    /// <summary>Runs a forecast on all current data.</summary>
    public async Task ForecastAllAsync()
    {
        await ConsumedAsync();
        await PassAsync(0);
        using var run = await Service.CreateClient("ops").PostAsync("/v1/forecast-runs", null);
        run.EnsureSuccessStatusCode();
        await JobCycle.RunAsync<ForecastJob>(Service);
        await PassAsync(0);
    }

    /// <summary>Advances the clock once no run is in progress, so that no run sees both times.</summary>
    public async Task PassAsync(int days)
    {
        await Eventually.ReadAsync(
            () => ReadAsync<List<Run>>("/v1/forecast-runs"), runs => runs.All(run => run.State == "succeeded"));
        Clock.Now = Clock.Now.AddDays(days);
    }

    /// <summary>Waits until the service is quiet, and asserts that its proposals meet a condition.</summary>
    public async Task<List<Proposal>> ReadProposalsAsync(Func<List<Proposal>, bool> fits, string query = "")
    {
        await SettleAsync();
        var proposals = await ReadAsync<List<Proposal>>($"/v1/reorder-proposals{query}");
        Assert.True(fits(proposals), $"The proposals are: {string.Join('\n', proposals)}");
        return proposals;
    }

    /// <summary>Revises the proposals from the current data, as the service does periodically.</summary>
    public Task ReviseAsync() =>
        Service.Services.GetRequiredService<ReorderStore>().ReviseAsync(Clock.Now, CancellationToken.None);

    /// <summary>Places a purchase order, which is expected in some days or else after the lead time.</summary>
    public Task<Purchase> BuyAsync(string product, int quantity, int? days = null) =>
        new Client.PlanningClient(Service.CreateClient("ops")).PlacePurchaseAsync(new()
        {
            Lines = [new() { ProductId = product, Quantity = quantity }],
            ExpectedOn = days is { } wait ? DateOnly.FromDateTime(Clock.Now.UtcDateTime).AddDays(wait) : null,
        });

    public Task<Purchase> ReceiveAsync(Purchase order, int total) =>
        new Client.PlanningClient(Service.CreateClient("ops"))
            .ReceivePurchaseAsync(order.Number, [new() { LineId = order.Lines[0].LineId, ReceivedQuantity = total }]);

    /// <summary>Reports the stock of a product, and revises the proposals once it is stored.</summary>
    public async Task StockAsync(string product, int stock)
    {
        await PublishAsync(Product(product, stock));
        await ConsumedAsync();
        await ReviseAsync();
    }

    public async Task<T> ReadAsync<T>(string path) =>
        (await Service.CreateClient("read").GetFromJsonAsync<T>(path))!;

    public async Task<long> CountAsync(string table)
    {
        var database = Service.Services.GetRequiredService<NpgsqlDataSource>();
        await using var connection = await database.OpenConnectionAsync();
        return await connection.ExecuteScalarAsync<long>($"select count(*) from {table}");
    }

    public static OrderPlaced Order(string orderId, string product, int units, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = orderId,
        Lines = [new OrderLine { ProductId = product, Quantity = units, UnitPrice = Pounds(2) }],
        Total = Pounds(2 * units),
        Source = new Source(),
        PlacedAt = at,
        ReceivedAt = at,
        PartitionKey = orderId,
    };

    public static OrderCancelled Cancellation(string orderId) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = orderId,
        CancelledAt = LastDay,
        ReceivedAt = LastDay,
        PartitionKey = orderId,
    };

    public static Money Pounds(long amount) => Pence(100 * amount);

    public static Money Pence(long amount) =>
        new() { Amount = amount, Currency = "GBP", BaseAmount = amount, BaseCurrency = "GBP" };

    /// <summary>Creates a product update. Each call returns a newer version.</summary>
    public ProductChanged Product(string product, int? stock) => new()
    {
        EventId = Guid.NewGuid(),
        ProductId = product,
        Version = ++_versions,
        Name = product,
        Stock = stock,
        ChangedAt = Clock.Now,
        ReceivedAt = Clock.Now,
        PartitionKey = product,
    };

    private ConnectHandle Observe(ServiceHost service) =>
        service.Services.GetRequiredService<IBus>().ConnectConsumeObserver(_messages);
}

internal sealed record Forecast(
    string ProductId,
    DateOnly Origin,
    int HistoryDays,
    double Next28Days,
    double ReorderPoint,
    double OrderUpTo,
    List<ForecastDay> Days,
    Backtest Backtest,
    List<Backtest> OtherBacktests,
    int? UnitsSetAside = null);

internal sealed record ForecastDay(
    DateOnly Day, double Expected, double Low80, double High80, double Low95, double High95);

internal sealed record Backtest(string Method, int Origins, double? Rmse);

internal sealed record Proposal(
    Guid ProposalId,
    string ProductId,
    int Quantity,
    int Stock,
    double ReorderPoint,
    double OrderUpTo,
    string State,
    int? UnitsSetAside = null,
    int UnderWay = 0,
    int? OrderedQuantity = null,
    DateTimeOffset? ExpectedAt = null,
    int ReceivedQuantity = 0,
    string? Supplier = null,
    string Reason = "",
    int LeadTimeDays = 0,
    double SafetyStock = 0,
    bool SafetyStockLimited = false);

internal sealed record Run(long RunId, string State, int Products);
