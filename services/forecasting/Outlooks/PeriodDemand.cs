using Ecom.Algorithms.Demand;
using Ecom.Algorithms.Numerics;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;

namespace Ecom.Forecasting.Outlooks;

/// <summary>Adds up the expected demand of products on some days.</summary>
/// <param name="days">The days.</param>
/// <param name="whole">The forecast of the whole shop, if the products are all that it has.</param>
internal sealed class PeriodDemand(DayRange days, ShopTotal? whole = null)
{
    private (DemandOutlook Outlook, int First)? _last;
    private int _products;
    private double _deviations;
    private double _variances;
    private double _chance;
    private double _levelDeviations;
    private double? _revenue;
    private double _net;
    private double _wholeUnits;

    public double Units { get; private set; }

    /// <summary>The factor from the sum of the products to the whole shop, or 1 for a part of it.</summary>
    public double Factor => Units > 0 ? _wholeUnits / Units : 1;

    /// <summary>The revenue of the products with a price, or null if there are none.</summary>
    public long? Revenue => _revenue is { } known ? (long)Math.Round(known) : null;

    public long? NetRevenue => _revenue is null ? null : (long)Math.Round(_net);

    public void Add(ProductOutlook product, long? price, decimal taxFactor = 1)
    {
        var (demand, first) = (product.Demand, Math.Max(0, product.IndexOf(days.First)));
        var end = Math.Min(demand.Units.Length, product.IndexOf(days.Last) + 1);
        if (first >= end || days.Length == 0)
        {
            return;
        }

        var (units, paid, wholeUnits) = (0.0, 0.0, 0.0);
        for (var day = first; day < end; day++)
        {
            units += demand.Units[day];
            wholeUnits += demand.Units[day] * (whole?.GetFactor(day) ?? 1);
            paid += demand.Units[day] * product.PriceRatios[day];
        }

        var variance = demand.GetVariance(units, first, end - first);
        (_last, _products, Units) = ((demand, first), _products + 1, Units + units);
        _wholeUnits += wholeUnits;
        _deviations += Math.Sqrt(variance);
        _variances += variance;
        _chance += demand.Dispersion * units;
        _levelDeviations += Math.Sqrt(Math.Max(0, variance - (demand.Dispersion * units)));
        _revenue = price is null ? _revenue : (_revenue ?? 0) + (paid * price);
        _net += paid * (price ?? 0) / (double)taxFactor;
    }

    /// <summary>Returns the total with its intervals, or null if none of the days is forecast.</summary>
    /// <param name="isGroup">Whether the products are variants, which share the error of their level.</param>
    /// <param name="correlation">The correlation of the errors of other products.</param>
    public TotalForecast? GetTotal(bool isGroup, double? correlation)
    {
        double At(double share) =>
            NegativeBinomial.Quantile(Units, _chance + (_levelDeviations * _levelDeviations), share);
        return _last is not { } last ? null
            : _products == 1 ? last.Outlook.GetTotal(last.First, days.Length)
            : isGroup ? new TotalForecast(Units, At(0.1), At(0.9), At(0.025), At(0.975))
            : ErrorCorrelation.ComputeTotal(Units, _deviations, _variances, correlation);
    }
}
