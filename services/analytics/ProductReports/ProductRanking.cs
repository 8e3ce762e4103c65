using Ecom.Analytics.Stats;

namespace Ecom.Analytics.ProductReports;

/// <summary>Finds the variant groups that are rarely bought or often returned, ordered by id.</summary>
internal sealed class ProductRanking(StatsReader stats, ProductViewReader views)
{
    public const int MinViews = 20;
    public const int MinSold = 10;

    private const double Z = 1.96;

    public async Task<(double? Average, List<RarelyBoughtProduct> Rows)> FindRarelyBoughtAsync(
        Period period, Filters filters, CancellationToken cancellation)
    {
        var viewed = await views.ReadAsync(period, filters, cancellation);
        if (viewed.Count == 0)
        {
            return (null, []);
        }

        // Imported orders from before the first visit have no views to compare with.
        if (await views.FindFirstDayAsync(cancellation) is { } first && first > period.From && first <= period.To)
        {
            period = period with { From = first };
        }

        var selection = new StatsSelection(period, [Metric.Orders]) { By = Dimension.Group, Filters = filters };
        var orders = (await stats.ReadAsync(selection, cancellation)).Groups
            .ToDictionary(group => group.Key, group => group.Values.Get(Metric.Orders));
        var average = Divide(viewed.Sum(one => orders.GetValueOrDefault(one.GroupId)), viewed.Sum(one => one.Views));
        var rows =
            from one in viewed
            let bought = orders.GetValueOrDefault(one.GroupId)
            let rate = Divide(bought, one.Views)
            where one.Views >= MinViews && rate <= average
            select new RarelyBoughtProduct(
                one.GroupId, one.GroupId, one.Views, one.Carts, bought, rate, WilsonBound(rate, one.Views, Z));
        return (average, [.. rows.OrderBy(row => row.GroupId, StringComparer.Ordinal)]);
    }

    public async Task<(double? Average, List<OftenReturnedProduct> Rows)> FindOftenReturnedAsync(
        Period period, Filters filters, CancellationToken cancellation)
    {
        Metric[] metrics = [Metric.UnitsOrdered, Metric.UnitsReturned, Metric.Refunds];
        var result = await stats.ReadAsync(
            new StatsSelection(period, metrics) { By = Dimension.Group, Filters = filters }, cancellation);
        if (result.Totals.Values.Get(Metric.UnitsOrdered) == 0)
        {
            return (null, []);
        }

        var rows = result.Groups.Where(group => group.Values.Get(Metric.UnitsOrdered) >= MinSold)
            .Select(ToReturns).Where(row => row.Returned > 0);
        return (ToReturns(result.Totals).Rate, [.. rows.OrderBy(row => row.GroupId, StringComparer.Ordinal)]);
    }

    private static OftenReturnedProduct ToReturns(StatsGroup group)
    {
        var (sold, returned) = (group.Values.Get(Metric.UnitsOrdered), group.Values.Get(Metric.UnitsReturned));
        var (rate, refunds) = (Divide(returned, sold), group.Values.Get(Metric.Refunds));
        return new(group.Key, group.Key, sold, returned, refunds, rate, WilsonBound(rate, sold, -Z));
    }

    private static double Divide(long part, long whole) => Math.Round((double)part / whole, 6);

    // An end of the Wilson score interval: the upper one for a positive z, and the lower one for a negative z.
    private static double WilsonBound(double rate, double trials, double z)
    {
        var share = Math.Min(rate, 1);
        var (successes, pseudoTrials) = (trials * share, z * z);
        var centre = successes + (pseudoTrials / 2);
        var variance = (successes * (1 - share)) + (pseudoTrials / 4);
        return Math.Round((centre + (z * Math.Sqrt(variance))) / (trials + pseudoTrials), 6);
    }
}
