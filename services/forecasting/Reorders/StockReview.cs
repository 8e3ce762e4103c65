using Ecom.Forecasting.Algorithms.Inventory;

namespace Ecom.Forecasting.Reorders;

/// <summary>Derives a product's proposal and stock health from its projection.</summary>
internal sealed class StockReview(ProductStock product)
{
    private const int MonthDays = 28;
    private const int OverstockDays = 90;
    private const int MinExcessEuros = 100;
    private const int MaxLastingDays = 3_650;
    private const double DormantShare = 0.1;

    private readonly StockProjection _projection = product.Projection;

    public ProductStock Product => product;

    public PlannedOrder Order { get; } = product.Projection.GetOrder();

    /// <summary>The stock without new orders, until a year after one could arrive.</summary>
    public StockPath Path { get; } =
        product.Projection.Project(ProductStock.YearDays + product.Projection.GetArrival(0));

    public bool IsDue => product.Stock is not null && Order.Quantity > 0;

    /// <summary>The first day of a shortage. An empty shelf is short today or has no such day.</summary>
    public DateOnly? RunsOutOn =>
        Path.RunsOutDay is { } day && (day == 0 || product.Stock != 0) ? product.ToDate(day) : null;

    /// <summary>The last day to order. It cannot have come for a product that needs no order.</summary>
    public DateOnly? OrderBy => Path.LastOrderDay is { } day && (day > 0 || IsDue) ? product.ToDate(day) : null;

    /// <summary>The stock health, or null if the product is not stocked or its stock is unknown.</summary>
    public string? State => product switch
    {
        { IsStocked: false } or { Stock: null } => null,
        { IsRestocked: false } => "not_restocked",
        { BackOrders: > 0 } => "out_of_stock",
        _ when YearDemand < StockPath.MinUnits && !IsDue => "unsold",
        { Stock: 0 } when IsShort || (!IsDormant && (product.OnOrder == 0 || GetDemand(1) > 0)) => "out_of_stock",
        _ when IsDue || IsShort => "low",
        _ => ExcessUnits > 0 && !HasCheapExcess ? "overstock" : "healthy",
    };

    public double ExpectedPerDay => GetDemand(MonthDays) / MonthDays;

    public double NetPerDay => ExpectedPerDay * (1 - _projection.Returns.Share);

    public double? DaysOfCover => NetPerDay > 0 && !IsDormant ? product.Stock / NetPerDay : null;

    public double YearDemand => GetDemand(ProductStock.YearDays);

    /// <summary>The units beyond both the net demand of 90 days and the order-up-to level.</summary>
    public int ExcessUnits => (int)Math.Round(
        Math.Max(0, _projection.Stock - Math.Max(Order.Levels.OrderUpTo, _projection.GetNeed(OverstockDays))));

    /// <summary>The revenue that is lost without a new order, in the days that it covers and at least 28.</summary>
    public long? RevenueAtRisk
    {
        get
        {
            var policy = _projection.GetPolicy(0);
            var days = Math.Max(MonthDays, policy.ProtectionPeriods + policy.CoverPeriods);
            var units = !product.IsCleared && State is "low" or "out_of_stock" ? Path.Lost.Take(days).Sum() : 0;
            return product.Price * product.PaidShare is { } paid
                ? long.CreateSaturating(Math.Round(units * paid))
                : null;
        }
    }

    // A few spare units of a cheap product are not worth a planner's time.
    private bool HasCheapExcess =>
        (double)ExcessUnits * (product.UnitCost ?? product.Price) < MinExcessEuros * product.MinorUnitsPerEuro;

    // Before a season or a launch, the coming weeks have at most a trickle of the year's demand.
    private bool IsDormant => GetDemand(MonthDays) < 1
        && ExpectedPerDay < DormantShare * YearDemand / ProductStock.YearDays;

    // A late order counts, but a product that depends on it needs attention. A markdown is meant to sell out.
    private bool IsShort => !product.IsCleared
        && (product.LateUnits > 0 ? ProjectWithoutLateOrders() : Path).Unmet
            .Take(_projection.CanReplenish ? Order.ArrivalDay : int.MaxValue).Sum() >= StockPath.MinUnits;

    /// <summary>Returns the open proposal for the order that is due.</summary>
    public ReorderProposal ToProposal(Guid proposalId, DateTimeOffset now)
    {
        var (policy, end) = (_projection.GetPolicy(0), _projection.EndDay);
        var supplied = _projection.WithOrder(Order.Quantity).Project(Math.Max(1, end));
        var lasts = supplied.FindShortage(Order.ArrivalDay)
            ?? end + (_projection.SaleDays is null ? (int)Math.Min(ToDays(supplied.Stock[^1]), MaxLastingDays) : 0);
        var neededBy = product.ToDate(Path.RunsOutDay ?? end - 1);
        return new ReorderProposal
        {
            ProposalId = proposalId,
            ProductId = product.ProductId,
            Quantity = Order.Quantity,
            Needed = Order.Needed,
            Stock = product.Stock ?? 0,
            BackOrders = product.BackOrders,
            UnderWay = product.OnOrder,
            Late = product.LateUnits,
            SafetyStock = Order.Levels.SafetyStock,
            SafetyStockLimited = Order.Levels.IsLimited,
            ReorderPoint = Order.Levels.ReorderPoint,
            OrderUpTo = Order.Levels.OrderUpTo,
            LeadTimeDays = policy.LeadTime,
            ServiceLevel = policy.ServiceLevel,
            DaysToLast = policy.LeadTime + policy.ReviewPeriod,
            ExpectedDemand = Round(Order.Demand),
            ExpectedReturns = Round(Order.Returns),
            RevisedOn = product.Today,
            OrderOn = product.ToDate(Order.Day),
            LastsUntil = YearDemand < StockPath.MinUnits || lasts <= Order.ArrivalDay
                ? null
                : product.ToDate(lasts - 1),
            LastDay = Order.IsLast ? product.ToDate(end - 1) : null,
            RunsOutOn = RunsOutOn,
            OrderBy = OrderBy,
            UnitsLost = Round(Path.UnavoidableLoss),
            BridgesUntil = product.Deliveries
                .FirstOrDefault(one => one.ExpectedOn > product.ToDate(Order.ArrivalDay) && one.ExpectedOn > neededBy)
                ?.ExpectedOn,
            State = "open",
            ProposedAt = now,
        };
    }

    private StockPath ProjectWithoutLateOrders()
    {
        var punctual = _projection.Deliveries.Where((_, index) => !product.Deliveries[index].Late);
        return (_projection with { Deliveries = [.. punctual] }).Project(Path.Lost.Length);
    }

    private static int Round(double units) => int.CreateSaturating(Math.Round(units, MidpointRounding.AwayFromZero));

    private double ToDays(double units) => YearDemand > 0
        ? Math.Max(0, units) * ProductStock.YearDays / (YearDemand * (1 - _projection.Returns.Share))
        : 0;

    private double GetDemand(int days) => _projection.Outlook.Sum(0, Math.Min(days, _projection.EndDay));
}
