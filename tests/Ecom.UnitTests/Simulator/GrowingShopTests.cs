using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Simulator;

namespace Ecom.UnitTests.Simulator;

/// <summary>The demo's shop is believable on any date and with any seed.</summary>
[Trait("Category", "Slow")]
public sealed class GrowingShopTests
{
    [Theory]
    [InlineData(1, "2027-01-01T16:00:00Z")]
    [InlineData(2, "2027-06-15T00:05:00Z")]
    [InlineData(3, "2027-12-12T23:55:00Z")]
    [InlineData(4, "2028-02-29T09:00:00Z")]
    public void It_has_the_proportions_of_a_real_shop(int seed, string time)
    {
        var end = DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);

        var (past, live) = GrowingShop.Generate(seed, end);

        ShopEvent[] events = [.. past.Events, .. live.Events];
        var orders = Array.FindAll(events, one => one.Name == "Order Completed");
        var visits = Array.FindAll(events, one => one.Type == "page");
        Assert.InRange(events.Length, 25_000, 50_000);
        Assert.InRange((end - orders[0].At).TotalDays, 720, 731);
        Assert.InRange((end - visits[0].At).TotalDays, 55, 57);
        Assert.InRange((double)orders.Count(order => order.At >= visits[0].At) / visits.Length, 0.02, 0.03);

        // The summers before and after cancel out the growth.
        var christmas = new DateTimeOffset(end.AddMonths(-5).Year - 1, 12, 20, 0, 0, 0, TimeSpan.Zero);
        var summer = (CountMonthUntil(christmas.AddMonths(-5)) + CountMonthUntil(christmas.AddMonths(5))) / 2.0;
        Assert.InRange(CountMonthUntil(christmas) / summer, 1.25, 2.5);

        var frauds = events.Where(one => one.Name == "Payment Attempted" && live.Truth.FraudPayments.ContainsKey(
            one.Parse().GetProperty("properties").GetProperty("payment_id").GetString()!));
        var paid = events.Count(one => one.Name == "Payment Attempted");
        Assert.InRange((double)events.Count(one => one.Name == "Payment Disputed") / paid, 0.01, 0.02);
        var best = orders.GroupBy(order => order.CustomerId).OrderByDescending(own => own.Sum(GetTotal)).Take(25);
        Assert.Empty(best.Select(own => own.Key).Intersect(frauds.Select(payment => payment.CustomerId)));

        // The best seller's orders stop, which is last week's change.
        var soldOutAt = new DateTimeOffset(end.UtcDateTime.Date).AddDays(-7).AddHours(1);
        var ofBestSeller = Array.FindAll(orders, order => order.Json.Span.IndexOf("p-0003"u8) >= 0);
        Assert.InRange(ofBestSeller.Count(order => order.At > soldOutAt.AddDays(-7)), 5, 40);
        Assert.True(ofBestSeller[^1].At < soldOutAt);

        Assert.Equal(3, live.Products.Count(product => product.Stock <= 0));
        Assert.Contains("c-00001", live.Truth.CustomerKinds.Keys);
        Assert.Contains(live.Products, product => product is { ProductId: "p-0001", Stock: > 0 });

        int CountMonthUntil(DateTimeOffset last) => orders.Count(one => one.At <= last && one.At > last.AddDays(-30));

        static decimal GetTotal(ShopEvent order) =>
            order.Parse().GetProperty("properties").GetProperty("total").GetDecimal();
    }

    [Fact]
    public void Every_account_has_contact_details_at_an_example_address()
    {
        var accounts = Read("", "traits");

        Assert.Contains(accounts, one => one.CustomerId!.StartsWith("x-", StringComparison.Ordinal));
        Assert.All(accounts, one => Assert.Matches(
            @"^\w+ \w+; [\w.]+@\w+\.example; \d+ \w+ \w+, ",
            $"{one.Body["name"]}; {one.Body["email"]}; {one.Body["address"]}"));
        Assert.Distinct(accounts.Select(one => $"{one.Body["email"]}"));
    }

    [Fact]
    public void Customers_buy_soap_again_but_no_second_cat_tree()
    {
        var repeated = (
            from order in Read("Order Completed", "properties")
            from line in order.Body["products"]!.AsArray()
            group $"{line["name"]}" by (order.CustomerId, $"{line["product_id"]}") into purchases
            where purchases.Count() > 1
            select purchases.First()).ToArray();

        Assert.Contains(repeated, name => name.EndsWith("Soap Set", StringComparison.Ordinal));
        Assert.DoesNotContain(repeated, name => name.EndsWith("Cat Tree", StringComparison.Ordinal));
    }

    [Fact]
    public void The_stock_of_the_best_seller_falls_until_it_is_sold_out()
    {
        var (past, live) = GrowingShop.Generate(seed: 1, new DateTimeOffset(2027, 5, 3, 22, 0, 0, TimeSpan.Zero));

        var counts = past.Catalogue.Concat(live.Catalogue)
            .Select(json => JsonSerializer.Deserialize<JsonElement>(json.Span))
            .Where(product => product.GetProperty("product_id").GetString() == "p-0003")
            .Select(product => product.GetProperty("stock").GetInt32())
            .ToArray();

        Assert.InRange(counts.Length, 10, 15);
        Assert.Equal(counts.OrderDescending(), counts);
        Assert.Equal(0, counts[^1]);
    }

    [Fact]
    public void A_repeated_run_gives_the_same_events_in_any_time_zone()
    {
        var end = new DateTimeOffset(2027, 5, 3, 22, 0, 0, TimeSpan.Zero);

        Assert.Equal(Generate(end), Generate(end.ToOffset(TimeSpan.FromHours(8))));

        static string[] Generate(DateTimeOffset end) =>
            [.. GrowingShop.Generate(seed: 1, end).Live.Events.Select(one => one.Parse().GetRawText())];
    }

    private static (string? CustomerId, JsonNode Body)[] Read(string eventName, string body)
    {
        var (past, live) = GrowingShop.Generate(seed: 1, new DateTimeOffset(2027, 5, 3, 22, 0, 0, TimeSpan.Zero));
        return
        [
            .. past.Events.Concat(live.Events).Where(one => one.Name == eventName)
                .Select(one => (one.CustomerId, JsonNode.Parse(one.Json.Span)![body]!)),
        ];
    }
}
