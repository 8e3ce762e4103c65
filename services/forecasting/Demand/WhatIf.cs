using Ecom.Algorithms.Inventory;
using Ecom.Algorithms.Pricing;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>What a change of price, promotion, stock or lead time would do to the plan of one product.</summary>
/// <remarks>Pure: the stored forecast is scaled, nothing is forecast again.</remarks>
/// <param name="forecast">The stored forecast.</param>
/// <param name="prices">What the product costs, and costs the shop.</param>
/// <param name="terms">How it is replenished.</param>
internal sealed class WhatIf(ProductForecast forecast, ProductPrices prices, OrderTerms terms)
{
    // 80 % and 95 % of a normal distribution lie within so many deviations.
    private const double Inner = 1.2816;
    private const double Outer = 1.96;

    // Days that the stored interval of the total is of.
    private const int Month = 28;

    private readonly double[] _planned = forecast.PriceRatios ?? [.. forecast.Point.Select(_ => 1.0)];
    private readonly bool[] _promoted = [.. forecast.Discounts.Select(share => share > 0)];
    private readonly OrderTerms _terms = terms with { EconomicDays = EconomicDaysOf(forecast, terms) };

    /// <summary>Days that the forecast reaches over.</summary>
    public int Days => forecast.Point.Length;

    /// <summary>What a unit costs the shop by the catalogue, else by its supply; null if neither says.</summary>
    public long? Cost => prices.Cost ?? _terms.Supply?.UnitCost;

    /// <summary>The plan as it stands.</summary>
    public ProductForecast Today => With(_planned, forecast.LeadTimeDays);

    /// <summary>Demand and stock levels at other prices, or with another lead time.</summary>
    /// <param name="ratios">Price of each day over the list price of today.</param>
    /// <param name="leadTime">Days from an order to its arrival.</param>
    /// <param name="promoted">Whether each day's price is that of a promotion; null: as it is planned.</param>
    public ProductForecast With(double[] ratios, int leadTime, bool[]? promoted = null)
    {
        var response = new PriceResponse(forecast.Elasticity ?? 0, 0, 0) { Advertising = forecast.Advertising ?? 1 };
        double[] units =
        [
            .. forecast.Point.Select((usual, day) => usual * (
                response.FactorAt(ratios[day], (promoted ?? _promoted)[day])
                / response.FactorAt(_planned[day], _promoted[day]))),
        ];
        var policy = _terms.PolicyFor(forecast.Origin, Days, leadTime);
        var levels = StockPolicy.With(SafetyFor(units, policy.ProtectionPeriods), units, policy);
        return forecast with
        {
            Point = units,
            PriceRatios = ratios,
            SafetyStock = levels.SafetyStock,
            ReorderPoint = levels.ReorderPoint,
            OrderUpTo = levels.OrderUpTo,
            LeadTimeDays = policy.LeadTime,
            SoldUntil = _terms.SoldUntilUnder(policy),
        };
    }

    /// <summary>What a plan comes to.</summary>
    /// <param name="plan">From <see cref="Today"/> or <see cref="With"/>.</param>
    /// <param name="stock">Units on hand and on order; null if unknown.</param>
    /// <param name="order">Units to order now; null if unknown.</param>
    public PlanOutcome OutcomeOf(ProductForecast plan, long? stock = null, int? order = null)
    {
        // The error of the elasticity counts by how far prices move.
        var ofPrice = (forecast.ElasticityDeviation ?? 0)
            * plan.PriceRatios!.Zip(_planned, (ratio, planned) => Math.Abs(Math.Log(ratio / planned))).Average();
        PlanSales At(double? total, double[] daily, double deviations) =>
            SalesOf(plan, stock, FactorAt(total, daily, Math.Sign(deviations), deviations * ofPrice));

        return PlanOutcome.From(
            SalesOf(plan, stock, 1),
            [At(forecast.TotalLow80, forecast.Low80, -Inner), At(forecast.TotalHigh80, forecast.High80, Inner)],
            [At(forecast.TotalLow95, forecast.Low95, -Outer), At(forecast.TotalHigh95, forecast.High95, Outer)],
            plan.ReorderPoint,
            order);
    }

    // Where the cost of an order set the cover, the stored levels tell its days; a last order stays the last.
    private static int? EconomicDaysOf(ProductForecast forecast, OrderTerms terms)
    {
        if (terms.Supply?.OrderCost is null || forecast.SoldUntil is not null)
        {
            return terms.Supply?.OrderCost is null ? null : forecast.Point.Length;
        }

        var left = forecast.OrderUpTo - forecast.ReorderPoint;
        var days = 0;
        foreach (var units in forecast.Point.Skip(forecast.LeadTimeDays + terms.Options.ReviewDays))
        {
            days += left > 1e-6 ? 1 : 0;
            left -= units;
        }

        return days;
    }

    // Stock against the error of the forecast grows with the root of the days that it covers, and with demand.
    private double SafetyFor(double[] units, int days)
    {
        var before = _terms.PolicyFor(forecast.Origin, Days, forecast.LeadTimeDays);
        var late = StockPolicy.With(0, forecast.Point, before).SafetyStock;
        var safety = Math.Sqrt(Math.Max(0, (forecast.SafetyStock * forecast.SafetyStock) - (late * late)));
        var (expected, planned) = (units.Take(days).Sum(), forecast.Point.Take(days).Sum());
        return safety * Math.Sqrt((double)days / before.ProtectionPeriods) * (planned > 0 ? expected / planned : 1);
    }

    // Demand at an end of an interval over the expected one. Later days are taken to be off by the same share as the
    // first four weeks; where these say nothing, the ends of the days are added up. Two errors add up in squares.
    private double FactorAt(double? total, double[] daily, int side, double ofPrice)
    {
        var (month, all) = (forecast.Point.Take(Month).Sum(), forecast.Point.Sum());
        var share = total is { } end && month > 0 ? end / month : all > 0 ? Math.Max(0, daily.Sum()) / all : 1;
        return Math.Exp(side * double.Hypot(Math.Max(0, side * Math.Log(share)), ofPrice));
    }

    // Until an order placed today comes, no more is sold than there is.
    private PlanSales SalesOf(ProductForecast plan, long? stock, double factor)
    {
        var (units, lost, paid, left) = (0.0, 0.0, 0.0, Math.Max(0, stock ?? double.PositiveInfinity));
        for (var day = 0; day < Days; day++)
        {
            var wanted = plan.Point[day] * factor;
            var sold = day < plan.LeadTimeDays ? Math.Min(wanted, left) : wanted;
            (units, lost, left) = (units + wanted, lost + (wanted - sold), left - sold);
            paid += sold * plan.PriceRatios![day];
        }

        var revenue = prices.Price * paid;
        return new PlanSales(
            units, stock is null ? null : lost, Rounded(revenue), Rounded(revenue - (Cost * (units - lost))));
    }

    private static long? Rounded(double? amount) => amount is { } known ? (long)Math.Round(known) : null;
}
