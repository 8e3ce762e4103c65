using System.Net;
using System.Text;
using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests terms that apply to all products of a supplier.</summary>
public sealed class SupplierTests : IAsyncLifetime
{
    private const string Assam = "/v1/suppliers/Assam%20Ltd";

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task A_sheet_finds_a_supplier_by_its_name()
    {
        using var added = await PutAsync("/v1/suppliers/assam", new { name = "Assam Ltd" });
        using var http = Shop.Service.CreateClient("admin");
        using var sheet = new StringContent("Supplier,Lead time\nASSAM LTD,30", null, "text/csv");
        using var sent = await http.PutAsync("/v1/suppliers", sheet);

        var supplier = Assert.Single(await Shop.ReadAsync<List<JsonElement>>("/v1/suppliers"));
        Assert.Equal("Assam Ltd", supplier.GetProperty("name").GetString());
        Assert.Equal(30, supplier.GetProperty("leadTimeDays").GetInt32());
    }

    [Fact]
    public async Task Products_are_bought_on_the_terms_of_their_supplier()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        using var named = await PutAsync("/v1/products/tea/supply", new { supplier = "Assam Ltd", unitCost = 250 });
        using var sent = await PutAsync(Assam, new { leadTimeDays = 12, packSize = 12 });

        // The 15 days after the arrival need 45 units, which is four packs.
        var proposals = await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 48));
        Assert.EndsWith("; 45 would do, but the supplier sells no fewer.", Assert.Single(proposals).Reason);

        // Deliveries that come three days early or late: the 95th percentile of a count of 39 ± 9 units.
        using var late = await PutAsync(Assam, new { leadTimeDays = 12, leadTimeDeviation = 3 });
        var forecast = await Shop.ForecastAsync("tea", f => f.ReorderPoint > 50);
        Assert.Equal(55, forecast.ReorderPoint, 0.1);

        // The product's own terms win.
        using var own = await PutAsync("/v1/products/tea/supply", new { supplier = "Assam Ltd", leadTimeDays = 2 });
        var supply = await own.Content.ReadFromJsonAsync<JsonElement>();
        Assert.Equal(2, supply.GetProperty("leadTimeDays").GetInt32());
        Assert.Equal(3, supply.GetProperty("leadTimeDeviation").GetDouble());
    }

    [Fact]
    public async Task A_supplier_with_open_orders_cannot_be_deleted()
    {
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        await Shop.ConsumedAsync();
        using var sent = await PutAsync(Assam, new { name = "Assam", leadTimeDays = 5 });
        using var named = await PutAsync("/v1/products/tea/supply", new { supplier = "Assam Ltd" });
        var client = Shop.Service.CreateClient("ops");
        var order = await Shop.BuyAsync("tea", 9);
        Assert.Equal(DateOnly.FromDateTime(Shop.Clock.Now.UtcDateTime).AddDays(5), order.ExpectedOn);

        using var rejected = await client.DeleteAsync(Assam);
        Assert.Equal(HttpStatusCode.Conflict, rejected.StatusCode);
        var id = $"{order.Lines[0].LineId}";
        Assert.Contains(id, await rejected.Content.ReadAsStringAsync(), StringComparison.Ordinal);

        Shop.Clock.Now = Shop.Clock.Now.AddDays(8);
        await Shop.ReceiveAsync(order, 9);
        var supplier = Assert.Single(await Shop.ReadAsync<List<JsonElement>>("/v1/suppliers"));
        Assert.Equal(8, supplier.GetProperty("deliveryDays").GetDouble(), 0.01);
        Assert.Equal(0, supplier.GetProperty("openOrders").GetInt32());

        using var deleted = await client.DeleteAsync(Assam);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        Assert.Empty(await Shop.ReadAsync<List<JsonElement>>("/v1/suppliers"));
        var supply = await Shop.ReadAsync<JsonElement>("/v1/products/tea/supply");
        Assert.Equal(JsonValueKind.Null, supply.GetProperty("supplier").ValueKind);
        using var unknown = await client.DeleteAsync(Assam);
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
    }

    [Fact]
    public async Task Invalid_terms_are_rejected()
    {
        (string Body, string Problem)[] cases =
        [
            ("""{"leadTimeDays":366}""", "at most a year ahead"),
            ("""{"leadTimeDeviation":-1}""", "0 to 365 days"),
            ("""{"packSize":0}""", "1 to 1000000"),
            ("""{"unitCost":3}""", "unitCost is not a known field"),
        ];
        foreach (var (body, problem) in cases)
        {
            using var content = new StringContent(body, Encoding.UTF8, "application/json");

            using var response = await Shop.Service.CreateClient("ops").PutAsync(Assam, content);

            Assert.Equal((body, HttpStatusCode.BadRequest), (body, response.StatusCode));
            var text = await response.Content.ReadAsStringAsync();
            Assert.True(text.Contains(problem, StringComparison.Ordinal), text);
        }
    }

    private async Task<HttpResponseMessage> PutAsync(string path, object body)
    {
        var response = await Shop.Service.CreateClient("ops").PutAsJsonAsync(path, body);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return response;
    }
}
