using System.Numerics.Tensors;
using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Trees;

/// <summary>
/// The features of <see cref="DemandModel"/>: a product's history relative to the <see cref="ShopShare"/> forecast, its
/// age, and its <see cref="OfferColumns"/>.
/// </summary>
internal sealed class DemandRow(DemandHistory product, OfferColumns offers)
{
    /// <summary>The number of features.</summary>
    public const int Width = SalesWidth + OfferColumns.Width;

    /// <summary>The number of leading features that are derived from sales alone.</summary>
    public const int SalesWidth = 27;

    private const int Week = 7;
    private const int Month = 28;
    private const int Spread = 56;
    private const int MaxAge = 182;

    // Two units in four weeks. Ratios are meaningless below this level.
    private const double MinLevel = 2.0 / Month;

    private static readonly RecentMean[] _levels =
    [
        new(Week, 28),
        new(Week, 56),
        new(Week, 7),
        new(Week, 14),
        new(Week, 112),
        new(Week, 56) { CapOneSeasonIn = 8 },
        new(Week, 112) { CapOneSeasonIn = 8 },
        new(Week, 182) { CapOneSeasonIn = 8 },
    ];

    private static readonly ExponentialDecay[] _memories = [new(5), new(14), new(Month), new(56)];

    private readonly ShopShare _share = new(product, _memories[2]);

    /// <summary>The indices of the four-week and eight-week means.</summary>
    public static ReadOnlySpan<int> PlainMeans => [0, 1];

    /// <summary>Writes the row of one origin.</summary>
    /// <param name="row">As long as <see cref="Width"/>, or as <see cref="SalesWidth"/>.</param>
    /// <param name="days">Days of the history that are known; at least one.</param>
    /// <returns>
    /// The baseline forecast, raised to a small minimum; 0 if nothing sold recently, in which case no row is written.
    /// </returns>
    public double Fill(Span<float> row, int days)
    {
        var level = _share.Level(days);
        if (level <= 0)
        {
            return 0;
        }

        var unit = Math.Max(level, MinLevel);
        var units = product.Units.AsSpan(0, days);
        for (var at = 0; at < _levels.Length; at++)
        {
            row[at] = (float)(_levels[at].Level(units) / unit);
        }

        var late = Last(units, Spread);
        var shop = product.Shop.AsSpan(0, days);
        var rest = row[_levels.Length..];
        rest[0] = SellingShare(Last(units, Month));
        rest[1] = SellingShare(Last(units, 4 * Month));
        rest[2] = (float)(TensorPrimitives.Max(late) / unit);
        rest[3] = (float)(TensorPrimitives.StdDev(late) / unit);
        rest[4] = (float)Math.Log(unit);
        rest[5] = Math.Min(days, MaxAge);
        rest[6] = days - 1 - units.LastIndexOfAnyExcept(0);
        rest[7] = rest[6] * rest[1];
        rest[8] = Growth(shop, Month, 2 * Month);
        rest[9] = Growth(shop, Month, 4 * Month);
        rest[10] = Growth(shop, Week, Month);
        FillOrders(rest[11..], days, level / unit);
        if (row.Length > SalesWidth)
        {
            offers.Fill(row[SalesWidth..], product, days);
        }

        return unit;
    }

    // Writes the trend of the product's share, the number of orders behind it, and the effect of bulk orders.
    private void FillOrders(Span<float> row, int days, double expected)
    {
        Span<double> shares = stackalloc double[_memories.Length];
        for (var at = 0; at < shares.Length; at++)
        {
            shares[at] = _share.ShareOn(days, _memories[at]);
        }

        var orders = product.Orders.AsSpan(0, days);
        var size = TensorPrimitives.Sum(Last(product.Units.AsSpan(0, days), MaxAge))
            / TensorPrimitives.Sum(Last(orders, MaxAge));
        row[0] = (float)(expected * shares[0] / shares[2]);
        row[1] = (float)(expected * shares[1] / shares[2]);
        row[2] = (float)(expected * shares[3] / shares[2]);
        row[3] = (float)(shares[0] / shares[1]);
        row[4] = (float)(shares[1] / shares[3]);
        row[5] = (float)TensorPrimitives.Sum(Last(orders, Month));
        row[6] = (float)size;
        row[7] = (float)(_share.SizeOn(days) / size);
    }

    private static float SellingShare(ReadOnlySpan<double> units) =>
        1 - ((float)units.Count(0) / units.Length);

    private static float Growth(ReadOnlySpan<double> shop, int late, int before)
    {
        var usual = TensorPrimitives.Average(Last(shop, before));
        return usual > 0 ? (float)(TensorPrimitives.Average(Last(shop, late)) / usual) : 1;
    }

    private static ReadOnlySpan<double> Last(ReadOnlySpan<double> values, int count) =>
        values[Math.Max(0, values.Length - count)..];
}
