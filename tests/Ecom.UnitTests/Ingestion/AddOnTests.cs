using Ecom.Ingestion.Listing;
using Ecom.Ingestion.Products;

namespace Ecom.UnitTests.Ingestion;

public sealed class AddOnTests
{
    private static readonly DateTime _start = new(2026, 3, 1, 0, 0, 0, DateTimeKind.Utc);
    private static readonly ProductRow _extra = new() { ProductId = "extra", Name = "Extra" };

    [Theory]
    [InlineData(false, 2, true)]
    [InlineData(false, 40, true)]
    [InlineData(true, 2, null)]
    [InlineData(true, 0, true)]
    [InlineData(null, 2, true)]
    [InlineData(null, 40, null)]
    public void A_product_that_is_never_alone_is_an_add_on_if_it_is_free_or_not_shipped_or_may_not_be_and_is_cheap(
        bool? requiresShipping, int price, bool? expected) =>
        Assert.Equal(expected, Evaluate(_extra with { RequiresShipping = requiresShipping }, Orders(30, price)));

    [Fact]
    public void A_rare_or_stocked_accessory_is_no_add_on()
    {
        Assert.Null(Evaluate(_extra, Orders(8)));
        Assert.Null(Evaluate(_extra with { Stock = 5 }, Orders(30)));
    }

    [Fact]
    public void An_order_of_its_own_clears_a_product() =>
        Assert.False(Evaluate(_extra with { RequiresShipping = false }, [.. Orders(30), new(_start, ["extra"], [2])]));

    [Theory]
    [InlineData(0, 100, true)]
    [InlineData(40, 100, false)]
    [InlineData(0, 0, null)]
    public void Views_decide_in_a_shop_whose_other_products_have_them(int own, int others, bool? expected)
    {
        ProductViews[] views =
        [
            new("extra", own, _start),
            .. Enumerable.Range(0, 5).Select(coat => new ProductViews($"coat-{coat}", others, _start)),
        ];

        Assert.Equal(expected, Evaluate(_extra with { RequiresShipping = true }, Orders(15), views));
    }

    [Fact]
    public void Views_after_the_last_order_count_too() => Assert.False(
        Evaluate(_extra with { RequiresShipping = false }, Orders(6), [new("extra", 6, _start.AddYears(1))]));

    [Fact]
    public void In_a_shop_of_downloads_nothing_follows_from_shipping() => Assert.Null(
        Evaluate(_extra with { RequiresShipping = false }, Orders(30, price: 40), coatsAreShipped: false));

    [Fact]
    public void In_large_orders_nothing_follows_from_company()
    {
        Basket[] orders =
        [
            .. Enumerable.Repeat(new Basket(_start, ["extra", "coat-0", "coat-1", "coat-2"], [2, 60, 60, 60]), 50),
        ];

        Assert.Null(Evaluate(_extra, orders));
    }

    [Fact]
    public void The_prices_of_an_insurer_count_together()
    {
        var covers = Enumerable.Range(0, 3).Select(at => new ProductRow
        {
            ProductId = $"cover-{at}", Name = $"Cover - ${at}.95", IsFromOrders = true, RequiresShipping = false,
        }).ToArray();
        Basket[] orders = [.. covers.Select(cover => new Basket(_start, ["coat-0", cover.ProductId], [60, 2]))];

        Assert.True(new AddOns(covers, orders, []).Evaluate(covers[0]));
    }

    // Of 100 orders for one of five coats, the given number also have the extra.
    private static Basket[] Orders(int withExtra, int price = 2) =>
    [
        .. Enumerable.Range(0, 100).Select(at => at < withExtra
            ? new Basket(_start.AddHours(at), [$"coat-{at % 5}", "extra"], [60, price])
            : new Basket(_start.AddHours(at), [$"coat-{at % 5}"], [60])),
    ];

    private static bool? Evaluate(
        ProductRow extra, Basket[] orders, ProductViews[]? views = null, bool coatsAreShipped = true)
    {
        var coats = Enumerable.Range(0, 5).Select(
            at => new ProductRow { ProductId = $"coat-{at}", Name = "Coat", RequiresShipping = coatsAreShipped });
        return new AddOns([extra, .. coats], orders, views ?? []).Evaluate(extra);
    }
}
