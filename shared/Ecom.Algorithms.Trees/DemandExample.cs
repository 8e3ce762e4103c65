using System.Numerics.Tensors;
using Ecom.Algorithms.Forecasting;

namespace Ecom.Algorithms.Trees;

/// <summary>A product at an origin, with what the four weeks after it brought.</summary>
/// <param name="Age">Days since the four weeks that it tells of.</param>
/// <param name="Unit">What was expected.</param>
/// <param name="Ratio">What came, against it.</param>
/// <param name="Row">What was known before.</param>
internal readonly record struct DemandExample(int Age, double Unit, double Ratio, float[] Row)
{
    private const int Month = 28;
    private const int BetweenOrigins = 7;
    private const int ShortestHistory = 14;

    /// <summary>Days that a product must have been sold for to be an example.</summary>
    public const int ShortestSeries = ShortestHistory + Month;

    private const int Year = 364;

    // Days after which an example counts half, since shops change.
    private const double HalfLife = 120;

    // Examples that are nearer to what is expected count the same: of the mean, so much is chance.
    private const double LeastError = 0.6;

    public double Weight => Unit * Math.Pow(0.5, Age / HalfLife) / Math.Max(LeastError, Math.Abs(Ratio - 1));

    // Origins of the last year with four weeks after them, and the units a day of those weeks.
    public static IEnumerable<(int Age, int Days, double Sold)> OriginsOf(DemandHistory product)
    {
        for (var age = 0; age < Year && product.Units.Length - age >= ShortestSeries; age += BetweenOrigins)
        {
            var days = product.Units.Length - Month - age;
            yield return (age, days, TensorPrimitives.Average<double>(product.Units.AsSpan(days, Month)));
        }
    }

    /// <summary>The examples of a product, the newest first.</summary>
    public static IEnumerable<DemandExample> Of(DemandHistory product, ShopOrderSize sizes, OfferColumns offers)
    {
        var rows = new DemandRow(product, sizes, offers);
        foreach (var (age, days, sold) in OriginsOf(product))
        {
            var row = new float[DemandRow.Width];
            if (rows.Fill(row, days) is > 0 and var unit)
            {
                yield return new DemandExample(age, unit, sold / unit, row);
            }
        }
    }
}
