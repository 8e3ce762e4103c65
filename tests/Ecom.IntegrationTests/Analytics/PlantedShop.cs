using Ecom.Analytics.Changes;
using Ecom.Analytics.Visits;
using Ecom.Api.Analytics;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Contracts;
using FunnelStep = Ecom.Cli.Simulator.Fashion.FunnelStep;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>The daily sums of a simulated fashion shop, taken from its ground truth instead of the service.</summary>
internal sealed record PlantedShop(DailySums[] Days, Dictionary<string, ProductOffers> Products)
{
    /// <summary>The incidents to plant, and the cause that should rank first for each.</summary>
    public static IReadOnlyDictionary<IncidentKind, (string? Target, string Cause)> Incidents { get; } =
        new Dictionary<IncidentKind, (string?, string)>
        {
            [IncidentKind.StockOut] = ("slim-jeans", "stock_out group:slim-jeans"),
            [IncidentKind.LostCampaign] = ("shopping-ads", "visits campaign:shopping-ads"),
            [IncidentKind.PriceRise] = ("Women / Trousers", "price_rise category:Women / Trousers"),
            [IncidentKind.BrokenMobileCheckout] = (null, "conversion device:mobile"),
        };

    public static Incident Plant(IncidentKind kind, DateOnly last) =>
        new(kind, last.AddDays(-6), last, Incidents[kind].Target);

    public static PlantedShop From(FashionHistory shop)
    {
        var sums = new Dictionary<(DateOnly Day, Slice Slice), Sums>();
        var visits = shop.Truth.Visits.ToDictionary(visit => visit.SessionId);
        var channels = Channel.All.ToDictionary(one => one, one => TrafficSource.From(
            new MarketingCampaign { Source = one.Source, Medium = one.Medium, Name = one.Campaign }, null));
        foreach (var visit in shop.Truth.Visits)
        {
            Add(visit.At, new(Visits: 1, Conversions: visit.Reached == FunnelStep.Order ? 1 : 0), GetSlices(visit));
        }

        foreach (var order in shop.Truth.Orders)
        {
            AddSale(order, order.At, order.Lines, amount => new(1, amount));
            if ((order.CancelledAt ?? order.RefundedAt) is { } at)
            {
                AddSale(order, at, order.CancelledAt is null ? order.Returned : order.Lines, sum => new(Refunds: sum));
            }
        }

        var products =
            from updates in shop.ProductUpdates.GroupBy(update => update.ProductId)
            let style = shop.Truth.Variants[updates.Key].Style
            let offers = updates.Select(one => new Offer(one.At.UtcDateTime, (long)(100 * one.Price), one.Stock != 0))
            select (updates.Key, new ProductOffers(style.Group, style.Name, style.Category, 0, [.. offers]));
        return new(
            [.. sums.Select(one => new DailySums(one.Key.Day, one.Key.Slice, one.Value))], products.ToDictionary());

        Slice[] GetSlices(VisitTruth? visit) => visit is null ? [Slice.Shop] :
        [
            Slice.Shop, new("campaign", channels[visit.Channel].Campaign),
            new("channel", channels[visit.Channel].Channel), new("device", visit.IsMobile ? "mobile" : "desktop"),
        ];

        void AddSale(OrderTruth order, DateTimeOffset at, IReadOnlyList<LineTruth> lines, Func<long, Sums> count)
        {
            Add(at, count(WithoutTax(lines)), GetSlices(visits.GetValueOrDefault(order.SessionId)));
            var parts = lines.GroupBy(line => new Slice("product", line.Variant.ProductId))
                .Concat(lines.GroupBy(line => new Slice(Slice.Group, line.Variant.Style.Group)))
                .Concat(lines.GroupBy(line => new Slice(Slice.Category, line.Variant.Style.Category)));
            foreach (var part in parts)
            {
                Add(at, count(WithoutTax(part)), part.Key);
            }
        }

        void Add(DateTimeOffset at, Sums added, params Slice[] slices)
        {
            var day = DateOnly.FromDateTime(at.UtcDateTime);
            Array.ForEach(slices, slice => sums[(day, slice)] = sums.GetValueOrDefault((day, slice)) + added);
        }
    }

    /// <summary>Compares the week that ends on a day with the week before.</summary>
    public ChangeReport Explain(DateOnly last)
    {
        var periods = new PeriodPair(new(last.AddDays(-13), last.AddDays(-7)), new(last.AddDays(-6), last));
        var sales = new ShopHistory(periods, Days.Where(day => day.Day >= periods.Before.From && day.Day <= last), []);
        var products =
            from product in Products
            let sold = sales.Get(new("product", product.Key))
            select product.Value with { Sales = Math.Max(sold.Before.Sales, sold.After.Sales) };
        return ChangeAnalysis.Explain(
            new ShopHistory(periods, Days.Where(day => day.Slice.Dimension != "product"), [.. products]), "GBP");
    }

    private static long WithoutTax(IEnumerable<LineTruth> lines)
    {
        var total = lines.Sum(line => line.Amount);
        return (long)(100 * (total - decimal.Round(total / 6, 2)));
    }
}
