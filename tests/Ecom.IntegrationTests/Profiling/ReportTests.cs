using System.Net;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class ReportTests(Backends backends) : ProfilingFixture(backends)
{
    protected override TimeProvider Clock { get; } = new SetClock(Now);

    // The middle of a month, so that no time zone moves it to another one.
    private static DateTimeOffset MonthsAgo(int months) =>
        new DateTimeOffset(Now.Year, Now.Month, 15, 12, 0, 0, TimeSpan.Zero).AddMonths(-months);

    [Fact]
    public async Task Cohorts_and_the_grid_show_which_customers_returned()
    {
        await PublishAsync(Order("a1", "ann", MonthsAgo(3), pounds: 10));
        await PublishAsync(Order("a2", "ann", MonthsAgo(3), pounds: 20));
        await PublishAsync(Order("a3", "ann", MonthsAgo(1), pounds: 40));
        await PublishAsync(Order("b1", "bob", MonthsAgo(3), pounds: 5));
        await PublishAsync(Order("c1", "cara", MonthsAgo(1), pounds: 7));
        await PublishAsync(Order("c2", "cara", MonthsAgo(1), pounds: 900));
        await PublishAsync(Cancellation("c2", "cara", MonthsAgo(1)));
        await PublishAsync(Refund("r1", "a1", "ann", MonthsAgo(2), pounds: 10));
        await ConsumedAsync();
        Assert.Equal(6, await CountAsync("orders"));
        Assert.Equal(1, await CountAsync("cancelled_orders"));
        Assert.Equal(1, await CountAsync("refunds"));

        Assert.Equal(
            [(3, 0, 2, 3, 2_500), (3, 2, 1, 1, 4_000), (1, 0, 1, 1, 700)],
            (await ReadAsync<List<CohortRow>>("cohorts")).Select(row => (
                ((Now.Year - row.Cohort.Year) * 12) + Now.Month - row.Cohort.Month,
                row.After, row.Customers, row.Orders, row.Spent)));
        Assert.Single(await ReadAsync<List<CohortRow>>("cohorts?periods=2"));

        var grid = await ReadAsync<Grid>("recency-frequency");
        Assert.Equal(["1", "2", "3 to 4", "5 to 9", "10 or more"], grid.Frequencies);
        Assert.Contains(new Cell(1, 2, 1, 6_000), grid.Cells);
        Assert.Contains(new Cell(1, 0, 1, 700), grid.Cells);
        Assert.Equal(3, grid.Cells.Sum(cell => cell.Customers));

        var value = Assert.Single(await ReadAsync<List<Value>>("segments"));
        Assert.Equal(new Value(null, 3, 5, 7_200, 4_700), value);

        using var client = Service.CreateClient("read");
        var sheet = await client.GetStringAsync("/v1/reports/cohorts?format=csv");
        Assert.StartsWith("cohort,after,customers,orders,spent\r\n", sheet, StringComparison.Ordinal);
        var picture = await client.GetStringAsync("/v1/reports/cohorts?format=svg");
        Assert.Contains("50 %", picture, StringComparison.Ordinal);
        using var rejected = await client.GetAsync("/v1/reports/cohorts?period=year");
        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
    }

    [Fact]
    public async Task Some_first_products_lead_to_a_second_order_more_often()
    {
        // 24 of the 30 customers who started with a gift set returned within the month, and 6 of the 30 who started
        // with tea.
        for (var number = 0; number < 60; number++)
        {
            var (customer, product) = ($"c{number}", number % 2 == 0 ? "gift" : "tea");
            var first = Now.AddDays(-200);
            await PublishAsync(Order($"first-{number}", customer, first, products: [product, "bag"]));
            var isBack = product == "gift" ? number < 48 : number < 12;
            await PublishAsync(Order($"next-{number}", customer, first.AddDays(isBack ? 20 : 40)));
        }

        await PublishAsync(Order("new", "late", Now.AddDays(-2), products: ["gift"]));
        await ConsumedAsync();
        Assert.Equal(121, await CountAsync("orders"));

        var response = await ReadAsync<SecondOrders>("second-order?days=30&minCustomers=10");

        Assert.Equal((60, 30), (response.Customers, response.Again));
        Assert.Equal(
            [new Product("gift", 30, 24, 0.8, 0.2, true), new Product("tea", 30, 6, 0.2, 0.8, true)],
            response.Products);
        Assert.Empty((await ReadAsync<SecondOrders>("second-order?days=30&minCustomers=31")).Products);
    }

    private async Task<T> ReadAsync<T>(string report) =>
        (await Service.CreateClient("read").GetFromJsonAsync<T>($"/v1/reports/{report}"))!;

    private sealed record CohortRow(DateOnly Cohort, int After, int Customers, int Orders, long Spent);

    private sealed record Grid(List<string> Frequencies, List<Cell> Cells);

    private sealed record Cell(int Recency, int Frequency, int Customers, long Spent);

    private sealed record Value(string? Segment, int Customers, int Orders, long Spent, long Spent90Days);

    private sealed record SecondOrders(int Customers, int Again, List<Product> Products);

    private sealed record Product(
        string ProductId, int Buyers, int Again, double Share, double OthersShare, bool IsCertain);
}
