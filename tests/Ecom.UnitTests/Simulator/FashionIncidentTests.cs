using Ecom.Cli.Simulator.Fashion;

namespace Ecom.UnitTests.Simulator;

/// <summary>Compares a week that has an incident with the same week without it.</summary>
[Trait("Category", "Slow")]
public sealed class FashionIncidentTests
{
    private static readonly DateOnly _from = new(2025, 10, 13);
    private static readonly DateOnly _last = _from.AddDays(6);
    private static readonly DateTimeOffset _start = new(_from, TimeOnly.MinValue, TimeSpan.Zero);
    private static readonly FashionOptions _options = new() { Customers = 6_000, Days = 14 };
    private static readonly Lazy<FashionHistory> _quiet = new(() => FashionShop.Generate(_options, _last));

    [Fact]
    public void A_stock_out_is_reported_and_loses_sales_without_changing_demand()
    {
        var shop = Plant(IncidentKind.StockOut, "slim-jeans");

        Assert.Equal(0, Units(shop, style => style.Group == "slim-jeans"));
        Assert.True(Units(_quiet.Value, style => style.Group == "slim-jeans") > 10);
        Assert.Equal(10, shop.ProductUpdates.Count(update => update.At == _start && update.Stock == 0
            && shop.Truth.Variants[update.ProductId].Style.Group == "slim-jeans"));
        Assert.Equal(
            _quiet.Value.Truth.Demand.Select(one => (one.Key, one.Value.Units)),
            shop.Truth.Demand.Select(one => (one.Key, one.Value.Units)));
    }

    [Fact]
    public void A_lost_campaign_removes_only_its_visits() => Assert.Equal(
        Visits(_quiet.Value).Where(visit => visit.Channel.Campaign != "shopping-ads").Select(visit => visit.At),
        Visits(Plant(IncidentKind.LostCampaign, "shopping-ads")).Select(visit => visit.At));

    [Fact]
    public void A_price_rise_lowers_the_units_of_its_category()
    {
        var shop = Plant(IncidentKind.PriceRise, "Women / Trousers");

        Assert.InRange((double)Units(shop, IsAffected) / Units(_quiet.Value, IsAffected), 0.35, 0.85);

        static bool IsAffected(Style style) => style.Category == "Women / Trousers";
    }

    [Fact]
    public void A_broken_mobile_checkout_stops_only_the_orders_from_phones()
    {
        var orders = Visits(Plant(IncidentKind.BrokenMobileCheckout)).Where(one => one.Reached == FunnelStep.Order);

        Assert.Equal([false], orders.Select(visit => visit.IsMobile).Distinct());
        Assert.Contains(Visits(_quiet.Value), visit => visit is { IsMobile: true, Reached: FunnelStep.Order });
    }

    [Fact]
    public void After_a_shift_of_taste_the_bestsellers_sell_less() => Assert.True(
        2 * Units(Plant(IncidentKind.TasteShift), style => style.Popularity > 2)
            < Units(_quiet.Value, style => style.Popularity > 2));

    [Fact]
    public void Broken_tracking_names_unknown_products_and_leaves_the_orders()
    {
        var shop = Plant(IncidentKind.BrokenTracking);

        Assert.All(shop.Events.Where(e => e.Name == "Product Viewed"), e => Assert.Equal(
            e.At < _start,
            shop.Truth.Variants.ContainsKey($"{e.Parse().GetProperty("properties").GetProperty("sku")}")));
        Assert.Equal(Units(_quiet.Value, _ => true), Units(shop, _ => true));
    }

    [Fact]
    public void An_unknown_target_is_rejected_with_the_choices() => Assert.Contains(
        "shopping-ads, new-looks, weekly",
        Assert.Throws<ArgumentException>(() => Plant(IncidentKind.LostCampaign, "radio")).Message,
        StringComparison.Ordinal);

    private static FashionHistory Plant(IncidentKind kind, string? target = null)
    {
        var shop = FashionShop.Generate(_options with { Incidents = [new(kind, _from, _last, target)] }, _last);
        Assert.Equal(
            _quiet.Value.Truth.Visits.Where(visit => visit.At < _start),
            shop.Truth.Visits.Where(visit => visit.At < _start));
        return shop;
    }

    private static IEnumerable<VisitTruth> Visits(FashionHistory shop) =>
        shop.Truth.Visits.Where(visit => visit.At >= _start);

    private static int Units(FashionHistory shop, Func<Style, bool> counts) => shop.Truth.Orders
        .Where(order => order.At >= _start).SelectMany(order => order.Lines)
        .Where(line => counts(line.Variant.Style)).Sum(line => line.Quantity);
}
