using System.Net;
using System.Text.Json;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Proposals respect the supplier's terms.</summary>
public sealed class SupplyTests : IAsyncLifetime
{
    private const string Path = "/v1/products/tea/supply";

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task A_proposal_uses_the_lead_time_and_pack_size_of_its_supplier()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 45));

        await SetSupplyAsync(new { supplier = "Assam Ltd", leadTimeDays = 12, packSize = 12 });

        // The 15 days after the arrival need 45 units, which is four packs.
        var proposals = await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 48));
        Assert.Equal("Assam Ltd", Assert.Single(proposals).Supplier);
        Assert.Equal(39, proposals[0].ReorderPoint, 0.5);
        Assert.Single(await Shop.ReadProposalsAsync(_ => true, "?supplier=Assam%20Ltd"));
        using var unknown = await Shop.Service.CreateClient("read").GetAsync("/v1/reorder-proposals?supplier=another");
        Assert.Equal(HttpStatusCode.BadRequest, unknown.StatusCode);

        await SetSupplyAsync(new { minimumQuantity = 200 });
        var large = await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 200));
        Assert.Null(Assert.Single(large).Supplier);
    }

    [Fact]
    public async Task Changes_made_during_a_run_apply_in_the_next_run()
    {
        await Shop.RestartAsync("Forecasting:RefreshInterval", "30.00:00:00");
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.ReorderPoint < 30);
        await Shop.PassAsync(0);
        var database = Shop.Service.Services.GetRequiredService<NpgsqlDataSource>();
        var runs = await Shop.CountAsync("forecast_runs");

        // This run is already past the product.
        await database.ExecuteAsync(
            "insert into forecast_runs (state, product_cursor) values ('running', 'tea')", null, default);
        await SetSupplyAsync(new { leadTimeDays = 12 });

        // The next run starts without another request.
        await Eventually.BeTrueAsync(async () => await Shop.CountAsync("forecast_runs") == runs + 2);
        await Shop.PassAsync(0);
        await Eventually.ReadAsync(
            () => Shop.ReadAsync<Forecast>("/v1/products/tea/forecast"), forecast => forecast.ReorderPoint > 38);
    }

    [Fact]
    public async Task Unset_terms_default_to_the_configured_options()
    {
        var supply = await Shop.ReadAsync<JsonElement>(Path);

        Assert.Equal(7, supply.GetProperty("leadTimeDays").GetInt32());
        Assert.Equal(0.95, supply.GetProperty("serviceLevel").GetDouble());
        Assert.Equal(1, supply.GetProperty("packSize").GetInt32());
    }

    [Fact]
    public async Task Invalid_terms_are_rejected()
    {
        (string Field, int Value, string Problem)[] cases =
        [
            ("coverDays", 366, "0 to 365 days"),
            ("leadTimeDays", int.MaxValue, "at most a year ahead"),
            ("packSize", 0, "1 to 1000000"),
            ("serviceLevel", 95, "0.5 to 0.9999"),
            ("leadDays", 3, "leadDays is not a known field"),
        ];
        foreach (var (field, value, problem) in cases)
        {
            using var response = await Shop.Service.CreateClient("ops")
                .PutAsJsonAsync(Path, new Dictionary<string, int> { [field] = value });

            Assert.Equal((field, HttpStatusCode.BadRequest), (field, response.StatusCode));
            Assert.Contains(problem, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    private async Task SetSupplyAsync(object supply)
    {
        using var response = await Shop.Service.CreateClient("ops").PutAsJsonAsync(Path, supply);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }
}
