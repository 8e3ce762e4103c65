using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Connectors.Pulls;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Connectors;

[CollectionDefinition(nameof(ConnectorFixture))]
public sealed class ConnectorTests : ICollectionFixture<ConnectorFixture>;

/// <summary>An ingestion service that may reach the mocks, and whose clock stands still.</summary>
public sealed class ConnectorFixture : IAsyncLifetime
{
    public IngestionFixture Ingestion { get; } = new();

    public SetClock Clock { get; } = new(new DateTimeOffset(2026, 4, 1, 0, 0, 0, TimeSpan.Zero));

    public ServiceHost Service { get; private set; } = null!;

    public NpgsqlDataSource Database { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        await Ingestion.InitializeAsync();
        (Service, Database) = await Ingestion.StartAtAsync(
            Clock, (TestConnector.AllowLoopback, "true"), ("Proxy:PublicUrl", "https://events.shop.example"));
    }

    public async Task DisposeAsync()
    {
        await Service.DisposeAsync();
        await Database.DisposeAsync();
        await Ingestion.DisposeAsync();
    }
}

/// <summary>A test with a mock and a connector of its own.</summary>
public abstract class ConnectorTest<TMock>(ConnectorFixture fixture) : IAsyncLifetime
    where TMock : VendorMock, new()
{
    protected ConnectorFixture Fixture => fixture;

    protected HttpClient Admin { get; } = fixture.Service.CreateClient("admin");

    protected TMock Mock { get; private set; } = null!;

    protected TestConnector Connector { get; private set; } = null!;

    /// <summary>The first of 100 ids that no other test uses.</summary>
    protected long Id { get; } = VendorSamples.NewId();

    public async Task InitializeAsync()
    {
        Mock = await VendorMock.StartAsync<TMock>();
        Mock.PageSize = 2;
        (Mock as StripeMock)?.Clock = fixture.Clock;
        Connector = await TestConnector.CreateAsync(Admin, Mock);
    }

    public async Task DisposeAsync()
    {
        (await Admin.DeleteAsync(Connector.Path)).EnsureSuccessStatusCode();
        await Mock.DisposeAsync();
        Admin.Dispose();
    }

    protected void Advance(TimeSpan time)
    {
        fixture.Clock.Now += time;
        fixture.Service.Services.GetRequiredService<PullJob>().Notify();
    }

    /// <summary>Reads a resource after the connector has done its work.</summary>
    protected async Task<JsonNode> ReadAsync(string path)
    {
        await Connector.WaitAsync();
        using var response = await Admin.GetAsync(path);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {await Connector.GetAsync("/deliveries")}");
        return (await response.Content.ReadFromJsonAsync<JsonNode>())!;
    }

    protected Task<JsonNode> ReadOrderAsync(string id) => ReadAsync($"/v1/orders/{Uri.EscapeDataString(id)}");

    /// <summary>Shows each entry of an order's ledger as its day, item, quantity, net and tax.</summary>
    protected async Task<string> ReadLedgerAsync(string id) => string.Join(
        "; ",
        (await ReadOrderAsync(id))["ledger"].Deserialize<LedgerEntry[]>(JsonSerializerOptions.Web)!
            .Select(one => $"{one.At.Day} {one.ProductId ?? one.Kind} {one.Quantity:0} {one.Base.Net} {one.Base.Tax}")
            .Order(StringComparer.Ordinal));

    /// <summary>Returns the values of each month and each difference of the comparison.</summary>
    protected async Task<string[]> ReadComparisonAsync()
    {
        var comparison = await ReadAsync($"{Connector.Path}/comparison");
        var rows = comparison["months"]!.AsArray().Concat(comparison["differences"]!.AsArray());
        return [.. rows.Select(row => string.Join(' ', row!.AsObject().Select(field => field.Value ?? "-")))];
    }

    /// <summary>Returns the state and detail of each delivery, oldest first.</summary>
    protected async Task<string[]> ReadOutcomesAsync() =>
    [
        .. (await ReadAsync($"{Connector.Path}/deliveries")).AsArray().Reverse()
            .Select(one => $"{one!["state"]} {one["detail"]}".Trim()),
    ];

    /// <summary>Returns a field of the connector's events of one kind, in the order of the log.</summary>
    protected async Task<List<string>> ReadLogAsync(string kind, string field)
    {
        await Connector.WaitAsync();
        return await fixture.Database.QueryAsync<string>(
            "select body::json ->> @field from events where client = @client and kind = @kind order by position",
            new { field, kind, client = $"connector-{Connector.Id}" },
            default);
    }
}
