using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Sales;

namespace Ecom.Forecasting.Variants;

/// <summary>The past demand for a group, and its variants' shares of it.</summary>
internal sealed class GroupDemand
{
    // A day on which less than this part of the usual range was on offer counts as a stock-out.
    private const double MinCoverage = 0.25;
    private const int RecentOrders = 30;
    private const int RecentDays = 182;

    // The assumption of independent orders counts as this many units.
    private const double PriorUnits = 20;

    private readonly DateOnly[] _days;

    // Sales that name the group instead of a variant count for its level, but not for the shares.
    private readonly VariantDays[] _unassigned;

    /// <param name="members">The variants, including those that are no longer sold.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="prices">The response of demand to price.</param>
    /// <param name="curves">The size curves of the categories.</param>
    /// <param name="origin">The last complete day.</param>
    /// <param name="start">The first day to use, or null for that of the first sale.</param>
    /// <param name="model">A group whose size curve is expected, or null for the category's.</param>
    public GroupDemand(
        IReadOnlyList<ProductHistory> members,
        ShopDays shop,
        PriceResponses prices,
        CategoryCurves curves,
        DateOnly origin,
        DateOnly? start = null,
        GroupDemand? model = null)
    {
        var first = start ?? members.Min(member => member.Series.Days.FirstOrDefault(DateOnly.MaxValue));
        _days = [.. Enumerable.Range(0, Math.Max(0, origin.DayNumber - first.DayNumber + 1)).Select(first.AddDays)];
        var parts = members.ToLookup(one => members.Count > 1 && one.IsUnassigned);
        _unassigned = VariantDays.From([.. parts[true]], _days, shop, prices);
        Variants = VariantDays.From([.. parts[false]], _days, shop, prices);
        var lead = Variants.MaxBy(variant => variant.Units.Sum())!.Product;
        Category = lead.Prices.Category;

        var inherited = new CategoryCurves();
        if (model is not null)
        {
            inherited.Add(model);
        }

        Shares = Normalize(
            SizeCurve.Fit(Variants, value => inherited.Refine(curves.Find(Category, value), value)), origin);
        History = Merge(lead, shop, start);
    }

    public VariantDays[] Variants { get; }

    /// <summary>The share of each variant. Those of the variants that are still sold add up to 1.</summary>
    public VariantShare[] Shares { get; }

    public string? Category { get; }

    /// <summary>The group as one product, as if all of it had been in stock at today's list prices.</summary>
    public ProductHistory History { get; }

    public bool HasSales => History.Series.Units.Any(units => units > 0);

    /// <summary>Replaces the variants of each group, which must be adjacent, by the group's history.</summary>
    /// <param name="products">The products. Those without sales count only for their group's curve.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="prices">The response of demand to price.</param>
    /// <param name="curves">Learns from each group, unless it is null.</param>
    public static async IAsyncEnumerable<ProductHistory> MergeAsync(
        IAsyncEnumerable<ProductHistory> products, ShopDays shop, PriceResponses prices, CategoryCurves? curves = null)
    {
        var members = new List<ProductHistory>();
        await foreach (var product in products)
        {
            if (members is [var open, ..] && (open.Group is null || open.Group != product.Group))
            {
                if (Close() is { } merged)
                {
                    yield return merged;
                }

                members = [];
            }

            members.Add(product);
        }

        if (Close() is { } last)
        {
            yield return last;
        }

        ProductHistory? Close()
        {
            var sold = members.Find(one => one.Series.Days.Length > 0);
            if (sold is null || members.Count == 1)
            {
                return sold;
            }

            var lastDay = members.Max(one => one.Series.Days.LastOrDefault());
            var group = new GroupDemand(members, shop, prices, new CategoryCurves(), lastDay);
            curves?.Add(group);
            return group.HasSales ? group.History : sold;
        }
    }

    /// <summary>Returns the variance that the choice of a variant adds for each unit. It is usually 1.</summary>
    public double GetSplitDispersion()
    {
        var (coverage, levels) = (SizeCurve.GetCoverage(Variants, Shares), SizeCurve.GetLevels(Variants, Shares));
        var (squares, units) = (PriorUnits * VariantDays.GetOrderSize(Variants), PriorUnits);
        foreach (var day in Enumerable.Range(0, levels.Length).Where(day => levels[day] > 0).TakeLast(RecentDays))
        {
            foreach (var (variant, share) in Variants.Zip(Shares))
            {
                var offered = share.Share * variant.Exposure[day];
                squares += Math.Pow(variant.Units[day] - (levels[day] * offered), 2);
                units += levels[day] * offered * (1 - (offered / coverage[day]));
            }
        }

        return squares / units;
    }

    // A group that is no longer sold consists of the variants of its last half year.
    private VariantShare[] Normalize(VariantShare[] shares, DateOnly origin)
    {
        var end = Variants.Where(variant => !variant.WasNeverStocked).Max(variant => variant.Product.EndOfSale);
        var since = end > origin ? origin.DayNumber : end.DayNumber - RecentDays;
        shares = [.. shares.Select((one, at) => Variants[at].WasNeverStocked ? default : one)];
        var total = shares.Where((_, at) => Variants[at].Product.EndOfSale.DayNumber > since).Sum(one => one.Share);
        return Array.ConvertAll(shares, one => one with { Share = one.Share / total });
    }

    // It is that of the latest orders, so that variants which stay sold out do not hide the sales of the others.
    private double GetUsualCoverage(double[] coverage)
    {
        var (sum, orders) = (0.0, 0.0);
        for (var day = coverage.Length - 1; day >= 0 && orders < RecentOrders; day--)
        {
            var count = Variants.Sum(variant => variant.Orders[day]);
            (sum, orders) = (sum + (count * coverage[day]), orders + count);
        }

        return orders > 0 ? sum / orders : 1;
    }

    private ProductHistory Merge(ProductHistory lead, ShopDays shop, DateOnly? start)
    {
        var coverage = SizeCurve.GetCoverage(Variants, Shares);
        var least = MinCoverage * Math.Min(1, GetUsualCoverage(coverage));
        bool[] unknown =
            [.. coverage.Select((share, day) => share <= least && !_unassigned.Any(one => one.Exposure[day] > 0))];
        var (units, orders) = (Sum(variant => variant.Units), Sum(variant => variant.Orders));
        var (series, places) = StockedDays.Filter(units, unknown);
        var days = Array.ConvertAll(places, day => _days[day]);
        VariantDays[] all = [.. Variants, .. _unassigned];
        int[] sold = [.. Enumerable.Range(0, _days.Length).Where(day => all.Any(one => one.Units[day] > 0))];
        var earliest = all.Select(one => one.Product).MinBy(one => one.Series.Days.FirstOrDefault(DateOnly.MaxValue));
        SalesSoFar[] today = [.. Variants.Select(variant => variant.Product.Today).OfType<SalesSoFar>()];
        return new ProductHistory(
            ProductSales.None(lead.Group ?? lead.Sales.ProductId) with
            {
                Days = Array.ConvertAll(sold, day => _days[day]),
                Units = Array.ConvertAll(sold, day => (long)all.Sum(one => one.Units[day])),
                Orders = Array.ConvertAll(sold, day => (long)all.Sum(one => one.Orders[day])),
                UnitsSetAside = int.CreateSaturating(all.Sum(one => (long)one.Product.Sales.UnitsSetAside)),
            },
            new DemandSeries(
                series,
                StockedDays.Filter(orders, unknown).Units,
                Array.ConvertAll(days, day => (double)shop.Lines.GetValueOrDefault(day)),
                days)
            {
                IsFilled = Array.ConvertAll(places, day => unknown[day]),
            },
            lead.Prices,
            null,
            [])
        {
            Group = lead.Group,
            FirstDay = start ?? earliest!.OnSaleFrom,
            IsMerged = true,
            IsGone = lead.IsGone,
            IsModel = lead.IsModel,
            IsRetired = Variants.All(variant => variant.Product.IsRetired),
            Today = today is [] ? null : new SalesSoFar(today.Sum(one => one.Units), today.Sum(one => one.Orders)),
        };

        double[] Sum(Func<VariantDays, double[]> values) =>
        [
            .. coverage.Select((share, day) => (share > least ? Variants.Sum(one => values(one)[day]) / share : 0)
                + _unassigned.Sum(one => one.Exposure[day] > 0 ? values(one)[day] / one.Exposure[day] : 0)),
        ];
    }
}
