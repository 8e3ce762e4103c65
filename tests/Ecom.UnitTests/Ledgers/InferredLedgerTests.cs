using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ledger;

namespace Ecom.UnitTests.Ledgers;

/// <summary>The ledgers of orders that state only prices and totals.</summary>
public sealed class InferredLedgerTests
{
    [Theory]
    [InlineData("tax added", "GBP", 15_000, 2_500, 500, 12_000, 0, 500)]
    [InlineData("tax included", "GBP", 12_600, 2_100, 600, 10_000, 0, 500)]
    [InlineData("tax included in dollars", "USD", 12_000, 2_000, null, 10_000, 0, 0)]
    [InlineData("tax included, discount", "GBP", 10_800, 1_800, 0, 9_000, 1_000, 0)]
    [InlineData("tax included, unknown shipping", "GBP", 12_600, 2_100, null, 10_000, 0, 0)]
    [InlineData("tax added, discount", "GBP", 12_960, 2_160, 0, 10_800, 1_200, 0)]
    [InlineData("sales tax, discount", "USD", 11_664, 864, null, 10_800, 1_200, 0)]
    [InlineData("fee", "GBP", 13_800, 0, null, 12_000, 0, 0)]
    [InlineData("free shipping code", "GBP", 12_000, 0, 500, 12_000, 0, 0)]
    [InlineData("free order", "GBP", 0, 100, 500, 0, 12_000, 0)]
    public void A_total_is_split_into_its_parts(
        string name, string currency, int total, int tax, int? sent, long net, long discounts, long shipping)
    {
        var order = Order(total, tax, sent, Line("coat", 12_000));

        Assert.Equal((name, (net, discounts, shipping)), (name, Split(order, currency)));
    }

    [Theory]
    [InlineData("equal to shipping", "GBP", 5_000, 0, 500, 4_500, 500, 500)]
    [InlineData("not stated", "GBP", 5_000, 0, null, 4_500, 500, 500)]
    [InlineData("free shipping", "GBP", 5_000, 0, 0, 5_000, 0, 0)]
    [InlineData("free shipping and duties", "GBP", 5_200, 0, 0, 5_000, 0, 0)]
    [InlineData("with free shipping", "GBP", 4_000, 0, 1_000, 4_000, 1_000, 0)]
    [InlineData("already in the prices", "GBP", 5_500, 0, 500, 5_000, 0, 500)]
    [InlineData("tax added", "GBP", 4_200, 700, 2_000, 3_000, 2_000, 500)]
    [InlineData("tax added, rounded", "GBP", 4_199, 700, 2_000, 2_999, 2_001, 500)]
    [InlineData("tax included", "USD", 4_500, 900, 1_000, 3_200, 800, 400)]
    public void The_discount_of_a_coupon_decides_shipping_and_tax(
        string name, string currency, int total, int tax, int? stated, long net, long discounts, long shipping)
    {
        var order = Order(total, tax, 500, Line("coat", 5_000)) with { Discount = Amount(stated), Coupons = ["A"] };

        Assert.Equal((name, (net, discounts, shipping)), (name, Split(order, currency)));
    }

    [Theory]
    [InlineData("duties below the discount", 9_500, 10_000, 8_500, 1_500)]
    [InlineData("duties above the discount", 12_000, null, 8_500, 1_500)]
    [InlineData("duties on reduced goods", 9_500, 14_000, 8_500, 1_500)]
    [InlineData("a reduction that the discount includes", 9_500, 11_000, 9_500, 500)]
    public void An_amount_that_nothing_explains_leaves_the_discount(
        string name, int total, int? listPrice, long net, long discounts)
    {
        var line = Line("coat", 10_000) with { ListPrice = Amount(listPrice) };
        var order = Order(total, 0, 0, line) with { Discount = Amount(1_500), Coupons = ["A"] };

        Assert.Equal((name, (net, discounts, 0L)), (name, Split(order, "GBP")));
    }

    [Theory]
    [InlineData(4_000, 0.9, 4_900, 5_100)]
    [InlineData(4_000, 0.8, 5_300, 5_100)]
    [InlineData(10_000, 0.9, 0, 0)]
    public void A_cancellation_reverses_what_a_refund_at_another_rate_left(int paid, double rate, long total, long net)
    {
        var order = Order(0, null, null, Line("coat", 10_000, 1, 0.85)) with { Total = Amount(10_000, 0.85)! };

        var (_, rest) =
            OrderLedger.Reverse(order.GetEntries(), "EUR", [Refund(Amount(paid, rate)!, [])], DateTimeOffset.MaxValue);

        Assert.Equal((-total, -net), (rest.SumTotalSales(), rest.SumNetSales()));
    }

    [Fact]
    public void A_discount_is_spread_by_the_largest_remainder()
    {
        var order = Order(600, null, null, Line("a", 100), Line("b", 200), Line("c", 400));

        Assert.Equal([(86, 14), (171, 29), (343, 57)], GetAmounts(order));
    }

    [Fact]
    public void Tied_remainders_leave_the_gross_sales_of_each_line_at_its_price()
    {
        var order = Order(199, null, null, Line("a", 100), Line("b", 100));

        Assert.Equal([(100, 0), (99, 1)], GetAmounts(order));
    }

    [Theory]
    [InlineData(333, 1_000, 1, 1_000)]
    [InlineData(667, 2_000, 1, 2_000)]
    [InlineData(101, 303, 0.857, 260)]
    public void Rounded_unit_prices_are_neither_a_discount_nor_a_fee(int price, int total, double rate, long net)
    {
        var order = Order(0, null, null, Line("tea", price, 3, rate)) with { Total = Amount(total, rate)! };

        Assert.Equal([(net, 0)], GetAmounts(order));
    }

    [Theory]
    [InlineData(5_400, 1, 5_000, 400, 0)]
    [InlineData(5_000, 1, 5_000, 0, 0)]
    [InlineData(1_180, 0, 1_100, 80, 0)]
    [InlineData(11_800, 0, 10_000, 800, 1_000)]
    [InlineData(20_000, 5, 10_000, 800, 1_000)]
    public void A_refund_without_parts_is_split_like_its_order(int total, int units, long net, long tax, long shipping)
    {
        var order = Order(11_800, 800, 1_000, Line("coat", 5_000, 2));
        var refund = Refund(Amount(total)!, units == 0 ? [] : [Line("coat", 5_000, units)]);

        var taken = OrderLedger.Reverse(order.GetEntries(), "GBP", [refund], null).Refunds[0];

        Assert.Equal((-total, -net), (taken.SumTotalSales(), taken.SumNetSales()));
        Assert.Equal((-tax, -shipping), (taken.Sum(one => one.Base.Tax), SumShipping(taken)));
        Assert.Equal(-Math.Min(units, 2), taken.Sum(one => one.Quantity));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Refunds_that_add_up_to_an_order_leave_nothing_at_any_exchange_rate()
    {
        var random = new Random(1);
        for (var round = 0; round < 1_000; round++)
        {
            OrderLine[] lines =
                [.. "abc".Select(id => Line($"{id}", random.Next(3) * random.Next(500), random.Next(1, 4), 0.857))];
            var left = random.Next(1, 3_000);
            var order = Order(0, null, null, lines) with
            {
                Total = Amount(left, 0.857)!, Tax = Maybe(0.857), Shipping = Maybe(0.857),
            };
            Assert.Equal(order.Total.BaseAmount, order.GetEntries().SumTotalSales());
            Assert.All(order.GetEntries(), entry => Assert.True(entry.Base is { Net: >= 0, Discount: >= 0 }));
            var (state, net, tax, shipping) = (new OrderState { Order = order }, 0L, 0L, 0L);
            while (left > 0)
            {
                var total = random.Next(left + 1);
                var refund = Refund(Amount(total, 0.8)!, lines[random.Next(4)..]);
                refund = refund with { Tax = Maybe(0.8), Shipping = Maybe(0.8) };
                state = OrderLedger.Complete(state with { Refunds = [.. state.Refunds, refund] });
                left -= total;
                var all = state.GetEntries();
                (net, tax, shipping) = (all.SumNetSales(), all.Sum(one => one.Base.Tax), SumShipping(all));
                Assert.True(net >= 0 && tax >= 0 && shipping >= 0);
            }

            Assert.Equal((0, 0, 0), (net, tax, shipping));
        }

        Money? Maybe(double rate) => Amount(random.Next(2) == 0 ? null : random.Next(300), rate);
    }

    [Theory]
    [InlineData(400, 100_400)]
    [InlineData(-400, 99_600)]
    public void The_rounding_of_a_mean_price_is_neither_a_fee_nor_a_discount(int remainder, int paid)
    {
        var order = Order(paid + 500, null, null, Line("a", 100, 1_000) with { Remainder = remainder }, Line("b", 500));

        Assert.Equal([(paid, 0), (500, 0)], GetAmounts(order));
    }

    [Theory]
    [InlineData(true, 11_900, null, 10_000)]
    [InlineData(false, 14_161, null, 11_900)]
    [InlineData(true, 14_161, 2_261, 11_900)] // The order's own figures win.
    [InlineData(true, 6_900, 1_900, 10_000)] // A gift card paid the rest.
    public void The_settings_supply_what_an_order_leaves_open(bool isIncluded, int total, int? tax, long net)
    {
        var settings = new TaxSettings { PricesIncludeTax = isIncluded, Rate = 0.19m };

        var lamp = (Order(total, tax, null, Line("lamp", 11_900)) with { TaxSettings = settings }).GetEntries()[0];

        Assert.Equal((new LedgerAmounts { Net = net, Tax = net * 19 / 100 }, true), (lamp.Base, lamp.Estimated));
    }

    [Fact]
    public void An_unlisted_tip_does_not_hide_a_discount() => Assert.Equal(
        [(2_400, 600), (500, 0)],
        GetAmounts(Order(2_900, null, null, Line("tea", 3_000)) with { Discount = Amount(600) }));

    private static IEnumerable<(long, long)> GetAmounts(OrderPlaced order) =>
        order.GetEntries().Select(entry => (entry.Base.Net, entry.Base.Discount));

    private static long SumShipping(IEnumerable<LedgerEntry> entries) =>
        entries.Where(entry => entry.Kind == LedgerKinds.Shipping).Sum(entry => entry.Base.Net);

    private static (long, long, long) Split(OrderPlaced order, string currency)
    {
        var entries = (order with { Total = order.Total with { Currency = currency } }).GetEntries();
        return (entries.SumNetSales(), entries.Sum(entry => entry.Base.Discount), SumShipping(entries));
    }

    private static Money? Amount(int? amount, double rate = 1) => amount is null ? null : new()
    {
        Amount = amount.Value,
        Currency = rate < 1 ? "EUR" : "GBP",
        BaseAmount = (long)Math.Round(amount.Value * rate),
        BaseCurrency = "GBP",
    };

    private static OrderLine Line(string product, int price, int quantity = 1, double rate = 1) =>
        new() { ProductId = product, Quantity = quantity, UnitPrice = Amount(price, rate)! };

    private static OrderPlaced Order(int total, int? tax, int? shipping, params OrderLine[] lines) => new()
    {
        EventId = default, OrderId = "o", Lines = lines, Total = Amount(total)!, Tax = Amount(tax),
        Shipping = Amount(shipping), Source = new(), PlacedAt = default, ReceivedAt = default, PartitionKey = "o",
    };

    private static OrderRefunded Refund(Money total, OrderLine[] lines) => new()
    {
        EventId = default, RefundId = "r", Lines = lines, Total = total, RefundedAt = default, ReceivedAt = default,
        PartitionKey = "o",
    };
}
