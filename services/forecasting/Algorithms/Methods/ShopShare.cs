using System.Numerics.Tensors;
using Ecom.Algorithms.Demand;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>
/// Forecasts a product as its share of the shop's order lines × the shop's lines a day × its usual units per order.
/// </summary>
/// <remarks>
/// Each factor can be estimated better than their product. The share can use months of data, because busy and quiet
/// weeks do not affect it. The shop has many lines, so a few weeks determine their level. A bulk order counts as one
/// order.
/// </remarks>
/// <param name="product">The product. A forecast from an earlier day uses nothing that came later.</param>
/// <param name="memory">The decay used for the share.</param>
public sealed class ShopShare(DemandHistory product, ExponentialDecay memory) : IForecaster
{
    /// <summary>The name of the method.</summary>
    public const string Method = "shop-share";

    // A day's units per order are capped at this multiple of the usual size.
    private const double MaxSizeRatio = 3;

    // The shop's daily lines are capped at this multiple of their 75th percentile.
    private const double MaxDayRatio = 1.5;

    private const int FewDays = 14;
    private const int ManyDays = 56;

    private static readonly ExponentialDecay _sizeDecay = new(halfLife: 56);

    /// <inheritdoc/>
    public string Name => Method;

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon) =>
        DemandPlanner.Mean.ApplySeason(Level(history.Length), history, horizon, product.Shop.AsSpan(0, history.Length));

    /// <summary>Expected units of a coming day, whatever its weekday.</summary>
    /// <param name="days">Days of the history that are known.</param>
    public double Level(int days) => ShareOn(days, memory) * LinesOn(days) * SizeOn(days);

    /// <summary>The product's share of the shop's order lines.</summary>
    /// <param name="days">Days of the history that are known.</param>
    /// <param name="within">The decay to apply.</param>
    public double ShareOn(int days, ExponentialDecay within)
    {
        var all = within.Sum(Last(product.Shop, days));
        return all > 0 ? within.Sum(Last(product.Orders, days)) / all : 0;
    }

    /// <summary>Usual units per order of the product; 0 if it has had none for half a year.</summary>
    /// <param name="days">Days of the history that are known.</param>
    public double SizeOn(int days)
    {
        var (units, orders) = (_sizeDecay.Sum(Last(product.Units, days)), _sizeDecay.Sum(Last(product.Orders, days)));
        if (units <= 0 || orders <= 0)
        {
            return 0;
        }

        Span<double> cut = stackalloc double[Math.Min(days, ExponentialDecay.Days)];
        TensorPrimitives.Multiply(Last(product.Orders, days), MaxSizeRatio * units / orders, cut);
        TensorPrimitives.Min(cut, Last(product.Units, days), cut);
        return _sizeDecay.Sum(cut) / orders;
    }

    // Days without orders are handled separately, so that a week's closure does not halve the forecast.
    private double LinesOn(int days)
    {
        var shop = Last(product.Shop, days);
        Span<double> open = stackalloc double[ManyDays];
        var count = 0;
        for (var day = shop.Length - 1; day >= 0 && count < ManyDays; day--)
        {
            if (shop[day] > 0)
            {
                open[count++] = shop[day];
            }
        }

        return count == 0 ? 0
            : (CappedMean(open[..Math.Min(count, FewDays)]) + CappedMean(open[..count])) / 2
                * (1 - ((double)shop.Count(0) / shop.Length));
    }

    // Sorts its argument in place.
    private static double CappedMean(Span<double> lines)
    {
        lines.Sort();
        var (max, sum) = (MaxDayRatio * lines[(lines.Length - 1) * 3 / 4], 0.0);
        foreach (var day in lines)
        {
            sum += Math.Min(day, max);
        }

        return sum / lines.Length;
    }

    private static ReadOnlySpan<double> Last(ReadOnlySpan<double> values, int days) =>
        values[Math.Max(0, days - ExponentialDecay.Days)..days];
}
