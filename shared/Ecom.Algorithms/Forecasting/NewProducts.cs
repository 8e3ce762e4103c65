using System.Numerics.Tensors;

namespace Ecom.Algorithms.Forecasting;

/// <summary>The attributes used to find similar products.</summary>
/// <param name="Category">Its category; null if unknown.</param>
/// <param name="Price">Its list price, in the unit of all others; null if unknown.</param>
public sealed record ProductKind(string? Category, double? Price)
{
    /// <summary>Nothing is known of the product.</summary>
    public static ProductKind Unknown { get; } = new(null, null);
}

/// <summary>Forecasts products with too little history from the launches of similar products.</summary>
/// <remarks>
/// The forecast is the mean of the product's own days and a two-week prior at the rate of similar products in their
/// first seven weeks. The day of the first sale is excluded from both, because it always has a sale. The steadier the
/// product's own sales are, the less the prior counts.
/// </remarks>
public sealed class NewProducts
{
    private const int FirstDays = 49;
    private const int MinDays = 28;
    private const int MinPeers = 10;
    private const int PriorDays = 14;
    private const int MinOwnDays = 3;

    private readonly List<Launch> _all = [];
    private int _maxAge;

    /// <summary>Adds a product's history.</summary>
    /// <param name="kind">The product's category and price.</param>
    /// <param name="units">Units of each day since its first sale, or since the first day that is known.</param>
    public void Add(ProductKind kind, ReadOnlySpan<double> units)
    {
        ArgumentNullException.ThrowIfNull(kind);
        _maxAge = Math.Max(_maxAge, units.Length);
        if (units.Length > MinDays)
        {
            var first = units[1..Math.Min(units.Length, FirstDays + 1)];
            _all.Add(new Launch(kind, units.Length, first.Length, TensorPrimitives.Sum(first)));
        }
    }

    /// <summary>
    /// Returns the forecaster for new products of a kind. It predicts sales even for products that have never sold.
    /// </summary>
    /// <returns>Null if too few launches were observed.</returns>
    public IForecaster? GetForecaster(ProductKind kind)
    {
        ArgumentNullException.ThrowIfNull(kind);
        bool IsOfCategory(Launch one) => one.Kind.Category == kind.Category;
        bool HasSimilarPrice(Launch one) => one.Kind.Price / kind.Price is >= 0.5 and <= 2;

        // Products that sold from the start of the data may have launched much earlier.
        Launch[] seen = [.. _all.Where(one => one.Age <= _maxAge - MinDays)];
        Func<Launch, bool>[] peerFilters =
            [one => IsOfCategory(one) && HasSimilarPrice(one), IsOfCategory, HasSimilarPrice, _ => true];
        return peerFilters.Select(isPeer => seen.Where(isPeer).ToArray()).FirstOrDefault(found => found.Length >= MinPeers)
            is { } peers ? new PeerForecaster(peers.Sum(one => one.Units) / peers.Sum(one => one.Days)) : null;
    }

    /// <param name="Kind">The product's category and price.</param>
    /// <param name="Age">Days since its first sale.</param>
    /// <param name="Days">The number of launch days used.</param>
    /// <param name="Units">The units sold on those days.</param>
    private sealed record Launch(ProductKind Kind, int Age, int Days, double Units);

    private sealed class PeerForecaster(double usual) : IForecaster
    {
        public string Name => "new-product";

        public double[] Forecast(ReadOnlySpan<double> history, int horizon)
        {
            var own = history.IsEmpty ? history : history[1..];
            var priorDays = PriorDays * Dispersion(own);
            var forecast = new double[horizon];
            Array.Fill(
                forecast, (TensorPrimitives.Sum(own) + (priorDays * usual)) / (own.Length + priorDays));
            return forecast;
        }

        // The variance relative to that of a Poisson distribution, capped at 1.
        private static double Dispersion(ReadOnlySpan<double> own)
        {
            if (own.Length < MinOwnDays || TensorPrimitives.Average(own) is not (> 0 and var mean))
            {
                return 1;
            }

            var deviation = TensorPrimitives.StdDev(own);
            return Math.Min(1, deviation * deviation / mean);
        }
    }
}
