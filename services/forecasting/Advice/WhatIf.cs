using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Reorders;
using Ecom.Forecasting.Suppliers;

namespace Ecom.Forecasting.Advice;

/// <summary>
/// Computes how a change of price, promotion, stock or lead time would affect the plan for one product.
/// </summary>
/// <remarks>The methods are pure. They scale the stored forecast instead of forecasting again.</remarks>
/// <param name="forecast">The stored forecast.</param>
/// <param name="prices">The product's price and cost.</param>
/// <param name="terms">The replenishment terms.</param>
internal sealed class WhatIf(ProductForecast forecast, ProductPrices prices, OrderTerms terms)
{
    // 80 % and 95 % of a normal distribution lie within this many standard deviations.
    private const double Z80 = 1.2816;
    private const double Z95 = 1.96;

    private readonly DailyRatios _planned = new(forecast.PriceRatios);
    private readonly DailyRatios _listed = new(forecast.ListRatios);
    private readonly OrderTerms _terms = terms with { EconomicDays = forecast.EconomicDays };

    /// <summary>The position in the outlook of the first day that outcomes cover.</summary>
    public int FirstDay { get; init; }

    /// <summary>The number of days that outcomes cover. The default is the forecast horizon.</summary>
    public int Days { get; init; } = forecast.Point.Length;

    /// <summary>
    /// The unit cost from the catalogue, or else from the supply terms. It is null if neither has one.
    /// </summary>
    public long? Cost => prices.Cost ?? _terms.Supply?.UnitCost;

    /// <summary>The current plan.</summary>
    public ProductForecast Today => With(forecast.PriceRatios ?? [], forecast.LeadTimeDays);

    /// <summary>Demand and stock levels at other prices, or with another lead time.</summary>
    /// <param name="ratios">The price on each day, relative to today's list price.</param>
    /// <param name="leadTime">Days from an order to its arrival.</param>
    /// <param name="promoted">Whether each day has a promotion, or null to use the planned promotions.</param>
    public ProductForecast With(double[] ratios, int leadTime, bool[]? promoted = null)
    {
        var response = new PriceResponse(forecast.Elasticity ?? 0, 0, 0) { Advertising = forecast.Advertising ?? 1 };
        double FactorOn(int day) => day >= ratios.Length ? 1
            : response.FactorAt(ratios[day], promoted?[day] ?? _planned[day] < _listed[day])
                / response.FactorAt(_planned[day], _planned[day] < _listed[day]);
        var outlook = forecast.Outlook! with
        {
            Units = [.. forecast.Outlook.Units.Select((usual, day) => (float)(usual * FactorOn(day)))],
        };
        var policy = _terms.GetPolicy(forecast.Origin, leadTime);
        var levels = StockTargets.Compute(outlook, policy);
        return forecast with
        {
            Point = [.. forecast.Point.Select((usual, day) => usual * FactorOn(day))],
            Outlook = outlook,
            PriceRatios = ratios,
            SafetyStock = levels.SafetyStock,
            ReorderPoint = levels.ReorderPoint,
            OrderUpTo = levels.OrderUpTo,
            LeadTimeDays = policy.LeadTime,
            SoldUntil = _terms.GetSoldUntil(policy),
        };
    }

    /// <summary>Returns the outcome of a plan.</summary>
    /// <param name="plan">From <see cref="Today"/> or <see cref="With"/>.</param>
    /// <param name="stock">The product's projection under that plan; null if the stock is unknown.</param>
    public PlanOutcome GetOutcome(ProductForecast plan, ProductStock? stock = null)
    {
        // The uncertainty of the elasticity grows with the size of the price change.
        var ratios = new DailyRatios(plan.PriceRatios);
        var priceError = (forecast.ElasticityDeviation ?? 0)
            * Enumerable.Range(FirstDay, Days).Average(day => Math.Abs(Math.Log(ratios[day] / _planned[day])));
        var total = forecast.Outlook!.GetTotal(FirstDay, Days);
        PlanSales At(double bound, double deviations) =>
            GetSales(plan, stock, FactorAt(bound, total.Expected, Math.Sign(deviations), deviations * priceError));

        return ToOutcome(
            GetSales(plan, stock, 1),
            [At(total.Low80, -Z80), At(total.High80, Z80)],
            [At(total.Low95, -Z95), At(total.High95, Z95)],
            plan.ReorderPoint,
            stock?.Projection.GetOrder().Quantity);
    }

    // Returns the demand at an interval bound relative to the expected demand. The two errors add in quadrature.
    private static double FactorAt(double bound, double expected, int side, double priceError)
    {
        var share = expected > 0 ? bound / expected : 1;
        return Math.Exp(side * double.Hypot(Math.Max(0, side * Math.Log(share)), priceError));
    }

    // Until an order placed today arrives, sales are limited by the stock.
    private static double[] GetLostUnits(StockProjection stock, double factor)
    {
        var demand = stock.Outlook with { Units = [.. stock.Outlook.Units.Select(units => (float)(units * factor))] };
        var days = stock.CanReplenish ? stock.GetArrival(0) : stock.EndDay;
        return (stock with { Outlook = demand }).Project(days).Lost;
    }

    private PlanSales GetSales(ProductForecast plan, ProductStock? stock, double factor)
    {
        var (units, lost, paid) = (0.0, 0.0, 0.0);
        var missed = stock is null ? [] : GetLostUnits(stock.Projection, factor);
        var today = stock?.Today.DayNumber - plan.Origin.DayNumber - 1 ?? 0;
        for (var day = FirstDay; day < FirstDay + Days; day++)
        {
            var demand = plan.Outlook!.Units[day] * factor;
            var sold = Math.Max(0, demand - missed.ElementAtOrDefault(day - today));
            (units, lost) = (units + demand, lost + (demand - sold));
            paid += sold * new DailyRatios(plan.PriceRatios)[day];
        }

        var revenue = prices.Price * paid * prices.PaidShare;
        var net = revenue / (double)prices.TaxFactor;
        return new PlanSales(
            units, stock is null ? null : lost, Rounded(revenue), Rounded(net - (Cost * (units - lost))), Rounded(net));
    }

    private static long? Rounded(double? amount) => amount is { } known ? (long)Math.Round(known) : null;

    /// <summary>
    /// Creates the outcome from the sales at the expected demand and at the bounds of its two intervals.
    /// </summary>
    private static PlanOutcome ToOutcome(
        PlanSales mean, PlanSales[] ends80, PlanSales[] ends95, double reorderPoint, int? order)
    {
        // When selling below cost, the highest demand gives the lowest margin.
        PlanSales[] inner = [mean, .. ends80];
        PlanSales[] outer = [.. inner, .. ends95];
        return new PlanOutcome(
            mean.Units,
            inner.Min(one => one.Units),
            inner.Max(one => one.Units),
            outer.Min(one => one.Units),
            outer.Max(one => one.Units),
            mean.Lost,
            mean.Revenue,
            inner.Min(one => one.Revenue),
            inner.Max(one => one.Revenue),
            outer.Min(one => one.Revenue),
            outer.Max(one => one.Revenue),
            mean.Margin,
            inner.Min(one => one.Margin),
            inner.Max(one => one.Margin),
            outer.Min(one => one.Margin),
            outer.Max(one => one.Margin),
            reorderPoint,
            order)
        {
            NetRevenue = mean.NetRevenue,
        };
    }
}
