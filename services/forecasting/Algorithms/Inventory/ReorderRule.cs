using Ecom.Algorithms.Numerics;

namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>Decides whether an order is due, from the stock that is expected when it would arrive.</summary>
/// <remarks>
/// This is the (R, s, S) policy as long as no demand is lost and all open orders arrive within the lead time.
/// </remarks>
/// <param name="product">The demand and the terms.</param>
internal sealed class ReorderRule(StockProjection product)
{
    /// <summary>The rounding error of a sum of forecasts, in units.</summary>
    public const double Tolerance = 1e-3;

    // Nothing is stocked for a product that is not expected to sell within this many days.
    private const int IdleDays = 120;

    private const int YearDays = 365;

    private readonly StockPolicyOptions _policy = product.Policy;
    private readonly int _endDay = product.EndDay;
    private readonly double _deviations = NormalDistribution.Quantile(product.Policy.ServiceLevel);

    /// <param name="day">The day of the review.</param>
    /// <param name="stock">The stock before that day's deliveries.</param>
    public PlannedOrder Apply(int day, Shelf stock)
    {
        var policy = product.GetPolicy(day);
        var arrival = day + policy.LeadTime;
        var cycle = policy.ReviewPeriod + policy.CoverPeriods;
        var isLast = policy.LastPeriod is not null || product.SaleDays <= arrival + cycle;
        var gross = StockTargets.Compute(
            product.Outlook, isLast ? policy with { LastPeriod = _endDay, CoverPeriods = 0 } : policy, day);
        var (shelf, earlyReturns) = (stock.Copy(), 0.0);
        for (var before = day; before < arrival; before++)
        {
            shelf.Advance(before);
            earlyReturns += shelf.Returns[before];
        }

        shelf.RoundWaiting();

        // Before a season or a launch, the cover counts from the first sale.
        var isDormant = !isLast && gross.ReorderPoint < StockPath.MinUnits;
        var start = isDormant ? FindFirstSale(arrival, cycle) : arrival;
        var (next, end) = isLast ? (_endDay, _endDay) : (arrival + policy.ReviewPeriod, start + cycle);
        var (untilNext, untilEnd) = (shelf.GetNeed(arrival, next), shelf.GetNeed(arrival, end));
        var untilArrival = Sum(day, arrival) - earlyReturns;
        var safety = AllowForReturns(gross.SafetyStock, shelf, day, next);
        var none = new PlannedOrder(product.Calendar.GetOrderDay(day), arrival, GetLevels())
        {
            IsLast = isLast,
            Demand = Sum(day, next),
            Returns = earlyReturns + Sum(arrival, next) - untilNext,
        };
        var least = day == 0 && !isLast && IsMissingVariant(shelf, arrival, end)
            ? none with { Needed = 1, Quantity = 1 }
            : none;
        if (!product.CanOrder || shelf.Net > safety + untilNext + Tolerance)
        {
            return least;
        }

        // A peak that is over when the order arrives needs no safety stock.
        safety = isDormant
            ? GetSafetyStock(shelf, start, end)
            : Math.Min(safety, GetSafetyStock(shelf, arrival, end + policy.LeadTime));
        var needed = Math.Min(safety + untilEnd, Sum(arrival, end + IdleDays)) < StockPath.MinUnits
            ? RoundUp(-shelf.Net - shelf.Arrivals.Skip(arrival).Sum())
            : GetNeeded(shelf, arrival, end, new StockPolicy(safety, safety + untilNext, safety + untilEnd));
        if (needed > 0 && !isLast && CanWait(shelf, day, arrival))
        {
            return least with { CanWait = least.Quantity == 0 };
        }

        var packs = Math.Ceiling(Math.Max(needed, product.MinQuantity) / product.PackSize);
        return needed <= 0 ? least : none with
        {
            Levels = GetLevels(),
            Needed = int.CreateSaturating(needed),
            Quantity = int.CreateSaturating(packs * product.PackSize),
        };

        StockPolicy GetLevels() =>
            new(safety, GetLevel(untilNext), GetLevel(untilEnd)) { IsLimited = gross.IsLimited };

        double GetLevel(double afterArrival) => Math.Max(0, Math.Round(untilArrival + afterArrival + safety, 6));
    }

    // The stock and the levels are those on the day of arrival. An open order counts if it arrives within the cover or
    // before a sale is lost. The gap is the largest shortage before such an order arrives.
    private double GetNeeded(Shelf shelf, int arrival, int end, StockPolicy levels)
    {
        var (position, left, lost, gap) = (shelf.Net, shelf.Copy(), 0.0, 0.0);
        for (var day = arrival; day < _endDay && (day < end || lost < 1); day++)
        {
            if (shelf.Arrivals[day] > 0 && lost >= 1)
            {
                gap = Math.Max(gap, shelf.GetNeed(arrival, day) - position);
            }

            position += shelf.Arrivals[day];
            lost += left.Advance(day);
        }

        if (gap == 0 && position > levels.ReorderPoint + Tolerance)
        {
            return 0;
        }

        var bridge = RoundUp(gap + Math.Min(gap, levels.SafetyStock));
        return product.FixedQuantity is { } lot
            ? lot * Math.Ceiling(Math.Max(bridge, Math.Floor(levels.ReorderPoint - position + Tolerance) + 1) / lot)
            : Math.Max(bridge, RoundUp(levels.OrderUpTo - position));
    }

    // The demand for a single size often rounds to nothing, so a style would lose its sizes one by one.
    private bool IsMissingVariant(Shelf shelf, int arrival, int end) =>
        product is { IsSellingVariant: true, CanOrder: true, PackSize: 1, MinQuantity: <= 1, FixedQuantity: null }
        && product is { Stock: 0, BackOrders: 0, Deliveries: [] } && shelf.Net < StockPath.MinUnits
        && Sum(arrival, end + IdleDays) >= 1 - _policy.ServiceLevel;

    // A slow seller can be below its safety stock and still last for months.
    private bool CanWait(Shelf shelf, int day, int arrival)
    {
        if (product.MaxDaysEarly is not { } early || shelf.Net < -Tolerance)
        {
            return false;
        }

        var (left, lost) = (shelf.Copy(), new double[YearDays]);
        for (var after = 0; after < Math.Min(lost.Length, _endDay - arrival); after++)
        {
            lost[after] = left.Advance(arrival + after);
        }

        return StockPath.FindShortage(lost, 0) is not { } days || arrival + days >= product.GetArrival(day + early + 1);
    }

    private int FindFirstSale(int first, int days) =>
        Enumerable.Range(first, days).FirstOrDefault(day => Sum(first, day + 1) >= StockPath.MinUnits, first);

    private double GetSafetyStock(Shelf shelf, int first, int end)
    {
        var days = Math.Min(end, _endDay) - first;
        var policy = _policy with { LeadTime = days - 1, ReviewPeriod = 1, LastPeriod = null };
        return days > 0
            ? AllowForReturns(StockTargets.Compute(product.Outlook, policy, first).SafetyStock, shelf, first, end)
            : 0;
    }

    private double AllowForReturns(double safety, Shelf shelf, int first, int end)
    {
        var counted = product.Returns.Shares is [] ? 0 : Sum(first, end) - shelf.GetNeed(first, end);
        return counted > Tolerance
            ? product.Returns.GetSafetyStock(
                safety, product.Outlook, (first, Math.Min(end, _endDay)), counted, _deviations)
            : safety;
    }

    private double Sum(int first, int end) => product.Outlook.Sum(first, Math.Min(end, _endDay) - first);

    private static double RoundUp(double units) => Math.Ceiling(units - Tolerance);
}
