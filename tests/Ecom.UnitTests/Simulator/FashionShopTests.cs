using System.Text.Json;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;

namespace Ecom.UnitTests.Simulator;

[Trait("Category", "Slow")]
public sealed class FashionShopTests
{
    private static readonly DateOnly _last = new(2026, 2, 28);

    private static readonly Lazy<FashionHistory> _shop =
        new(() => FashionShop.Generate(new FashionOptions { LiveDays = 2 }, _last));

    private static FashionTruth Truth => _shop.Value.Truth;

    private static IEnumerable<LineTruth> Lines => Truth.Orders.SelectMany(order => order.Lines);

    [Fact]
    public void The_same_seed_gives_the_same_bytes_and_another_seed_does_not()
    {
        Assert.Equal(GetBytes(5), GetBytes(5));
        Assert.NotEqual(GetBytes(5), GetBytes(6));

        static byte[] GetBytes(int seed)
        {
            var shop = FashionShop.Generate(new FashionOptions { Seed = seed, Customers = 50, Days = 14 }, _last);
            var items = shop.Events.Select(e => e.Json).Concat(shop.ProductUpdates.Select(update => update.Json));
            return [.. items.SelectMany(json => json.ToArray())];
        }
    }

    [Fact]
    public void It_has_three_years_of_which_only_the_last_days_are_live_and_have_every_fraud()
    {
        var (events, liveFrom) = (_shop.Value.Events, _shop.Value.LiveFrom);

        Assert.InRange(events.Count, 190_000, 240_000);
        Assert.Equal((new DateOnly(2023, 3, 1), _last), (Day(events[0].At), Day(events[^1].At)));
        Assert.DoesNotContain(events, e => (e.Json.Span.IndexOf("\"backfill\""u8) >= 0) != (e.At < liveFrom));
        var kinds = Named("Payment Attempted").Where(e => e.At >= liveFrom)
            .Select(e => Truth.FraudPayments.GetValueOrDefault(Text(e, "payment_id"))?.Kind).OfType<FraudKind>();
        Assert.Equal(Enum.GetValues<FraudKind>(), kinds.Distinct().Order());
    }

    [Fact]
    public void The_true_orders_equal_a_recount_of_the_events()
    {
        var versions = Named("Order Completed").Concat(Named("Order Updated"))
            .ToLookup(e => Text(e, "order_id"), Properties);
        var refunds = Named("Order Refunded").ToLookup(e => Text(e, "order_id"), Properties);
        var cancelled = Named("Order Cancelled").Select(e => Text(e, "order_id")).ToHashSet();

        Assert.Equal(versions.Count, Truth.Orders.Count);
        Assert.All(Truth.Orders, order =>
        {
            var newest = versions[order.OrderId].MaxBy(one => one.GetProperty("updated_at").GetDateTime());
            Assert.Equal(order.Total, Total(newest));
            Assert.Equal(
                order.EditedAt is null ? 1 : 2,
                versions[order.OrderId].DistinctBy(one => one.GetProperty("products").GetRawText()).Count());
            Assert.Equal(order.Returned.Sum(line => line.Amount), refunds[order.OrderId].Sum(Total));
            Assert.Equal(order.CancelledAt is not null, cancelled.Contains(order.OrderId));
        });
        Assert.InRange(Share(Truth.Orders, order => order.EditedAt is not null), 0.015, 0.04);

        static decimal Total(JsonElement properties) => properties.GetProperty("total").GetDecimal();
    }

    [Fact]
    public void The_final_stock_is_deliveries_and_returns_less_sales_with_bundles_as_their_components()
    {
        var stock = Truth.Variants.Keys.ToDictionary(id => id, _ => 0);
        foreach (var delivery in Truth.Deliveries.Where(delivery => delivery.ArrivesOn <= _last.AddDays(1)))
        {
            stock[delivery.Variant.ProductId] += delivery.Quantity;
        }

        var shipped = Truth.Orders.Where(order => order.CancelledAt is null);
        foreach (var line in shipped.SelectMany(order => order.Lines.Except(order.Returned)))
        {
            foreach (var (id, quantity) in line.Variant.Style.Parts.DefaultIfEmpty((line.Variant.ProductId, 1)))
            {
                stock[id] -= quantity * line.Quantity;
            }
        }

        Assert.Contains(Lines, line => line.Variant.ProductId == "care-set");
        Assert.DoesNotContain(_shop.Value.ProductUpdates, update => update.Stock < 0);
        var stocked = _shop.Value.ProductUpdates.Where(update => update.Stock is not null);
        Assert.All(stocked.GroupBy(update => update.ProductId), updates =>
        {
            var units = JsonElement.Parse(updates.Last().Json.Span).GetProperty("stock_by_location");
            Assert.Equal(
                stock[updates.Key], units.GetProperty("leeds").GetInt32() + units.GetProperty("venlo").GetInt32());
        });
    }

    [Fact]
    public void Clothes_take_three_months_to_arrive_and_some_demand_is_lost()
    {
        var leadTimes = Truth.Deliveries.Where(one => one.Variant.Size is not null && one.ArrivesOn > one.OrderedOn)
            .Select(one => one.ArrivesOn.DayNumber - one.OrderedOn.DayNumber);
        var (units, lost) = (Truth.Demand.Values.Sum(one => one.Units), Truth.Demand.Values.Sum(one => one.Lost));
        var firstLines = Named("Order Completed").Select(Properties)
            .Where(order => !Truth.FraudPayments.ContainsKey($"{order.GetProperty("payment_ids")[0]}"))
            .SelectMany(order => order.GetProperty("products").EnumerateArray());

        Assert.InRange(leadTimes.Average(), 85, 95);
        Assert.InRange((double)lost / units, 0.01, 0.1);
        Assert.Equal(units - lost, firstLines.Sum(line =>
            line.GetProperty("quantity").GetInt32() * ($"{line.GetProperty("product_id")}" == "care-set" ? 3 : 1)));
    }

    [Theory]
    [InlineData(2023)]
    [InlineData(2024)]
    [InlineData(2025)]
    public void Every_year_has_a_summer_and_a_Christmas(int year)
    {
        Assert.True(Units(12, _ => true) > 1.7 * Units(10, _ => true));
        Assert.True(Units(12, style => style.Season == Season.Christmas) > 0.2 * Units(12, _ => true));
        Assert.True(Units(6, style => style.Season == Season.Summer) > 0.2 * Units(6, _ => true));
        Assert.Equal(0, Units(10, style => style.Season is Season.Christmas or Season.Summer));
        Assert.Equal(0, Units(6, style => style.Year < year || style.Year > year));
        Assert.Contains(Truth.Variants.Values, variant => variant.Style.Replaces == $"print-dress-{year}");

        int Units(int month, Func<Style, bool> counts) => Truth.Demand
            .Where(one => (one.Key.Day.Year, one.Key.Day.Month) == (year, month))
            .Where(one => counts(Truth.Variants[one.Key.ProductId].Style)).Sum(one => one.Value.Units);
    }

    [Fact]
    public void Customers_pay_the_catalogue_price_less_the_coupon_and_markdowns_fill_more_carts()
    {
        var updates = _shop.Value.ProductUpdates.ToLookup(update => update.ProductId);
        Assert.All(Truth.Orders, order =>
        {
            var (line, day) = (order.Lines[0], Day(order.At));
            var hasCoupon = Truth.Sales.Any(sale => sale.Season is null && sale.From <= day && day <= sale.Until);
            var price = updates[line.Variant.ProductId].Last(update => update.At <= order.At).Price;
            Assert.Equal(Math.Round(price * (hasCoupon ? 0.8m : 1), 2), line.Price);
        });
        Assert.InRange(CartRate(8) / CartRate(6), 1.5, 2.5);

        static double CartRate(int month) => (double)Count("Product Added", month) / Count("Product Viewed", month);

        static int Count(string name, int month) => Named(name)
            .Count(e => e.At.Month == month && Truth.Variants[Text(e, "sku")].Style.Season == Season.Summer);
    }

    [Fact]
    public void Sizes_follow_a_curve_and_one_style_stands_out_by_returns_and_one_by_views()
    {
        var clothes = Lines.Where(line => line.Variant.Size is not null).ToArray();
        var sold = Lines.CountBy(line => line.Variant.Style.Group).ToDictionary();
        var returned = Truth.Orders.SelectMany(order => order.Returned).CountBy(line => line.Variant.Style.Group);
        var viewed = Named("Product Viewed").CountBy(e => Text(e, "product_id"));

        Assert.InRange(Share(clothes, line => line.Variant.Size == "M"), 0.3, 0.4);
        Assert.InRange(Share(clothes, line => line.Variant.Size == "XS"), 0.05, 0.12);
        Assert.Equal("wrap-dress", returned.MaxBy(one => (double)one.Value / sold[one.Key]).Key);
        Assert.Equal("leather-jacket", viewed.MaxBy(one => (double)one.Value / sold[one.Key]).Key);
    }

    [Fact]
    public void Regulars_are_due_when_their_last_purchase_runs_out()
    {
        var orders = Truth.Orders.ToLookup(order => order.CustomerId);
        var regulars = Truth.Customers.Where(one => one.Value is { Refill: not null, ChurnedAt: null }).ToArray();

        Assert.True(regulars.Length >= 20);
        Assert.InRange(Share(regulars, one => orders[one.Key].Any(order => Fits(order, one.Value.Refill!))), 0.85, 1);

        static bool Fits(OrderTruth order, Refill refill) =>
            refill.DueOn > _last && order.Lines.Any(line => line.Variant.Style == refill.Style)
            && (double)(refill.DueOn.DayNumber - Day(order.At).DayNumber) / refill.Style.LastsDays is > 0.8 and < 1.2;
    }

    [Fact]
    public void Some_guests_later_open_an_account_with_the_same_address()
    {
        var identified = _shop.Value.Events.Where(e => e.Type == "identify")
            .ToLookup(e => e.CustomerId, e => $"{e.Parse().GetProperty("traits").GetProperty("email")}");
        var orders = Truth.Orders.ToLookup(order => order.CustomerId);
        var joined = Truth.Customers.Where(one => one.Value is { GuestId: not null, RegisteredAt: not null }).ToArray();

        Assert.True(joined.Length >= 50);
        Assert.Contains(Truth.Customers.Values, customer => customer.RegisteredAt is null);
        Assert.All(joined, one =>
        {
            Assert.Equal(identified[one.Key].First(), identified[one.Value.GuestId].First());
            Assert.True(orders[one.Value.GuestId].Max(order => order.At) < one.Value.RegisteredAt);
        });
    }

    [Fact]
    public void The_true_visits_equal_the_events_and_channels_convert_differently()
    {
        var pages = _shop.Value.Events.Where(e => e.Type == "page").Select(e => Text(e, "path")).ToArray();

        Assert.Equal(pages.Length, Truth.Visits.Count);
        Assert.Equal(
            pages.Count(path => path.EndsWith("utm_campaign=weekly", StringComparison.Ordinal)),
            Truth.Visits.Count(visit => visit.Channel.Campaign == "weekly"));
        Assert.Equal(
            Truth.Orders.Where(one => !Truth.FraudPayments.ContainsKey(one.PaymentId)).Select(one => one.SessionId),
            Truth.Visits.Where(visit => visit.Reached == FunnelStep.Order).Select(visit => visit.SessionId));
        Assert.Equal(Enum.GetValues<FunnelStep>(), Truth.Visits.Select(visit => visit.Reached).Distinct().Order());
        Assert.True(Conversion("cpc") > 1.5 * Conversion("paid_social"));

        static double Conversion(string medium) => Share(
            Truth.Visits.Where(visit => visit.Channel.Medium == medium), visit => visit.Reached == FunnelStep.Order);
    }

    [Fact]
    public void Simulating_on_top_keeps_the_catalogue()
    {
        var onTop = ShopSimulator.OnTop(_shop.Value.Shop, new OnTopOptions { VisitsPerDay = 10 }, _shop.Value.LiveFrom);

        Assert.NotEmpty(onTop.Events);
        Assert.Empty(onTop.Catalogue);
    }

    private static IEnumerable<ShopEvent> Named(string name) => _shop.Value.Events.Where(e => e.Name == name);

    private static JsonElement Properties(ShopEvent e) => e.Parse().GetProperty("properties");

    private static string Text(ShopEvent e, string name) => Properties(e).GetProperty(name).GetString()!;

    private static DateOnly Day(DateTimeOffset at) => DateOnly.FromDateTime(at.UtcDateTime);

    private static double Share<T>(IEnumerable<T> items, Func<T, bool> counts) =>
        items.Average(item => counts(item) ? 1.0 : 0);
}
