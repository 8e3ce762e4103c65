using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Contracts.Orders;
using Ecom.Ledger;
using Ecom.Testing.Recordings;
using Xunit;

namespace Ecom.IntegrationTests.Connectors;

/// <summary>Loads the recorded shop into an empty service, and compares the result with the shop's report.</summary>
public sealed class WooCommerceShopTests(ConnectorFixture fixture)
    : ConnectorTest<WooCommerceMock>(fixture), IClassFixture<ConnectorFixture>
{
    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 7)]
    public async Task Every_day_equals_the_report_of_WooCommerce(bool isOld, int listsOfOneParent)
    {
        Mock.PutRecording();
        Mock.IsOld = isOld;

        await Connector.PullAsync();

        var ledger = await ReadLedgerAsync(Admin, Mock);
        AssertDays("report", ledger);
        Assert.DoesNotContain(ledger, one => one.Estimated);
        Assert.Equal(0, (int)(await Connector.GetAsync("/comparison"))["differingOrders"]!);
        Assert.Equal(listsOfOneParent, Mock.Requests.Count(one => Regex.IsMatch(one, @"/\d+/(refunds|variations)\?")));
    }

    internal static async Task<List<LedgerEntry>> ReadLedgerAsync(HttpClient admin, WooCommerceMock shop)
    {
        List<LedgerEntry> ledger = [];
        foreach (var order in shop.List("orders"))
        {
            using var response = await admin.GetAsync($"/v1/orders/{order["number"]}");
            var entries = (await response.Content.ReadFromJsonAsync<JsonNode>())!["ledger"];
            ledger.AddRange(entries?.Deserialize<LedgerEntry[]>(JsonSerializerOptions.Web) ?? []);
        }

        return ledger;
    }

    internal static void AssertDays(string report, List<LedgerEntry> ledger)
    {
        var days = ledger.GroupBy(one => $"{one.At:yyyy-MM-dd}", Describe)
            .Where(day => !day.EndsWith(" 0 0 0 0 0", StringComparison.Ordinal)).Order();
        Assert.Equal(string.Join('\n', WooCommerceRecording.Read(report).Select(Describe)), string.Join('\n', days));
    }

    private static string Describe(JsonNode day)
    {
        var sums = day["subtotals"]!;
        string[] amounts = ["coupons", "net_revenue", "shipping", "taxes"];
        return $"{day["interval"]} {sums["num_items_sold"]} "
            + string.Join(' ', amounts.Select(name => $"{100 * (decimal)sums[name]!:0}"));
    }

    // WooCommerce counts tips in net sales.
    private static string Describe(string day, IEnumerable<LedgerEntry> entries) => string.Join(
        " ",
        day,
        $"{entries.Sum(one => one.Quantity):0}",
        entries.Sum(one => one.Base.Discount),
        entries.Where(one => one.Kind is LedgerKinds.Product or LedgerKinds.Tip).Sum(one => one.Base.Net),
        entries.Where(one => one.Kind == LedgerKinds.Shipping).Sum(one => one.Base.Net),
        entries.Sum(one => one.Base.Tax));
}
