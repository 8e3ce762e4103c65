using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Seasons;
using Ecom.Forecasting.Suppliers;

namespace Ecom.Forecasting.Demand;

/// <summary>What is planned for one product: its prices, corrections, days of sale and supply terms.</summary>
internal sealed class SalesPlan
{
    private const int BaselineDays = 56;

    private readonly ProductHistory _product;
    private readonly DateTimeOffset _now;
    private readonly OrderTerms _terms;
    private readonly StockPolicyOptions _policy;
    private readonly PriceResponse? _response;
    private readonly double[] _ratios;
    private readonly double[] _lists;
    private readonly double[] _effects;
    private readonly bool _isRecent;

    /// <param name="product">The product.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="known">The models learnt from all products.</param>
    /// <param name="options">The default supply terms.</param>
    /// <param name="origin">The last complete day.</param>
    /// <param name="now">The time of the forecast.</param>
    /// <param name="expected">The demand that sizes an economic order, or null to use recent sales.</param>
    public SalesPlan(
        ProductHistory product,
        ShopDays shop,
        SharedModels known,
        ForecastingOptions options,
        DateOnly origin,
        DateTimeOffset now,
        DemandOutlook? expected = null)
    {
        (_product, _now, _response) = (product, now, known.FindResponse(product));
        _isRecent = shop.Bases.IsRecent(product);
        var perDay = expected?.Sum(0, BaselineDays) / BaselineDays
            ?? product.Series.Units.TakeLast(BaselineDays).DefaultIfEmpty().Average();
        _terms = new OrderTerms(options, product.Supply, product.Sales.LastDay)
        {
            EconomicDays = GetEconomicDays(perDay, options.HoldingRate),
        };
        _policy = _terms.GetPolicy(origin);
        Days = [.. Enumerable.Range(1, OrderTerms.GetOutlookDays(_policy, origin, now)).Select(origin.AddDays)];
        _ratios = Array.ConvertAll(Days, day => shop.Calendar.PlannedRatioOn(day, product.Prices));
        _lists = Array.ConvertAll(Days, product.Prices.ListRatioOn);
        if (_response is not null && !_isRecent
            && YearlyMarkdowns.GetRatios(product, shop.Calendar, Days) is { } yearly)
        {
            _ratios = [.. _ratios.Zip(yearly, (planned, ratio) => planned * ratio)];
            _lists = [.. _lists.Zip(yearly, (planned, ratio) => planned * ratio)];
        }

        _effects = [.. _ratios.Zip(_lists, (ratio, list) => _response?.FactorAt(ratio, ratio < list) ?? 1)];
        Factors =
        [
            .. Days.Select((day, at) =>
                day < product.FirstDay || day > product.Sales.LastDay ? 0 : _effects[at] * product.CorrectionOn(day)),
        ];
    }

    /// <summary>The days to forecast.</summary>
    public DateOnly[] Days { get; }

    /// <summary>The factor by which the plan changes the demand of each day.</summary>
    public double[] Factors { get; }

    /// <summary>Adds the causes that lead from daily units to those with the factors.</summary>
    public Explanation Explain(Explanation start, double[] units)
    {
        var priced = units.Times(_effects);
        return start.Add(ForecastCause.Price, priced)
            .Add(ForecastCause.Correction, priced.Times(Array.ConvertAll(Days, _product.CorrectionOn)))
            .Add(ForecastCause.NotOnSale, units.Times(Factors));
    }

    /// <summary>Adds totals, prices and stock levels to a forecast whose units include the factors.</summary>
    public ProductForecast Complete(ProductForecast demand)
    {
        var (sales, days) = (_product.Sales, Math.Min(28, demand.Point.Length));
        var total = demand.Outlook!.GetTotal(demand.Point.Take(days).Sum(), 0, days);
        var stock = StockTargets.Compute(demand.Outlook, _policy);
        return demand with
        {
            ProductId = sales.ProductId,
            FixedMethod = _product.Method,
            Explanation = demand.Steps.ToResponse(_isRecent),
            EconomicDays = _terms.EconomicDays,
            Next28Days = total.Expected,
            TotalLow80 = total.Low80,
            TotalHigh80 = total.High80,
            TotalLow95 = total.Low95,
            TotalHigh95 = total.High95,
            PriceRatios = _ratios,
            ListRatios = _lists,
            Elasticity = _response?.Elasticity,
            ElasticityDeviation = _response?.Deviation,
            ElasticityOwnShare = _response?.OwnShare,
            Advertising = _response?.Advertising,
            ExpectedPrice = GetExpectedPrice(demand.Point),
            SafetyStock = stock.SafetyStock,
            ReorderPoint = stock.ReorderPoint,
            OrderUpTo = stock.OrderUpTo,
            SoldUntil = _terms.GetSoldUntil(_policy),
            LeadTimeDays = _policy.LeadTime,
            ServiceLevel = _policy.ServiceLevel,
            UnitsSetAside = sales.UnitsSetAside,
            OrdersSetAside = sales.OrdersSetAside,
            ForecastedAt = _now,
        };
    }

    // Returns the average expected selling price of a unit.
    private long? GetExpectedPrice(double[] units)
    {
        var sold = units.Sum();
        var share = sold > 0
            ? units.Zip(_ratios, (unit, ratio) => unit * ratio).Sum() / sold
            : _ratios.Take(units.Length).Average();
        return _product.Prices.Price is { } price ? (long)Math.Round(price * share) : null;
    }

    // Returns the economic order quantity in days of demand, or null if costs or demand are unknown.
    private int? GetEconomicDays(double sold, double holdingRate) =>
        _product.Supply is { OrderCost: { } order } supply
            && (supply.UnitCost ?? _product.Prices.Cost) is > 0 and var cost && sold > 0
            ? (int)Math.Min(
                OrderTerms.MaxDays,
                Math.Round(EconomicOrder.Solve(order, cost * holdingRate / 365, sold) / sold))
            : null;
}
