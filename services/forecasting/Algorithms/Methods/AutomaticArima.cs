namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>
/// Seasonal ARIMA whose differencing is chosen by tests and whose order is chosen by stepwise search.
/// </summary>
/// <remarks>
/// Source: Hyndman and Khandakar, "Automatic time series forecasting: the forecast package for R", J. of Statistical
/// Software 2008. A series is log-transformed if that stabilises its variance. Up to 60 models are fitted; short and
/// constant series fall back to <see cref="Theta"/>.
/// </remarks>
/// <param name="season">Periods of a season, at least 1 (1: none).</param>
public sealed class AutomaticArima(int season) : IForecaster
{
    private const int MinSeriesLength = 12;

    // Older values are less relevant and dominate the cost.
    private const int MaxLength = 300;
    private const int MaxSeasons = 6;

    private const int MaxTerms = 5;
    private const int MaxSeasonTerms = 2;
    private const int MaxModels = 60;

    // Logarithms can grow without limit: no forecast is more than e² times the largest value.
    private const double MaxGrowth = 2;

    private static readonly (int Own, int Errors)[] _moves =
        [(-1, 0), (0, -1), (1, 0), (0, 1), (-1, -1), (1, 1), (-1, 1), (1, -1)];

    /// <inheritdoc/>
    public string Name => "arima";

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(season, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(horizon);
        var known = history.Length > (2 * season) + MinSeriesLength ? season : 1;
        var recent = history[Math.Max(0, history.Length - Math.Max(MaxLength, MaxSeasons * known))..];
        if (recent.Length < MinSeriesLength || recent.IndexOfAnyExcept(recent[0]) < 0)
        {
            return new Theta(season).Forecast(recent, horizon);
        }

        double[] series = [.. recent];
        if (!NeedsLogTransform(series, known))
        {
            return Array.ConvertAll(FitAndForecast(series, known, horizon), value => Math.Max(0, value));
        }

        var maxLogValue = Math.Log(series.Max()) + MaxGrowth;
        return Array.ConvertAll(
            FitAndForecast(Array.ConvertAll(series, value => Math.Log(value)), known, horizon),
            value => Math.Exp(Math.Min(value, maxLogValue)));
    }

    /// <summary>The best model that the search finds for a series without trend.</summary>
    /// <param name="series">At least one value.</param>
    /// <param name="season">Periods of a season; 1 is none.</param>
    /// <param name="mayHaveMean">Whether a mean is tried too.</param>
    internal static ArimaModel Search(double[] series, int season, bool mayHaveMean)
    {
        var maxTerms = Math.Min(MaxTerms, series.Length / 3);
        var maxSeasonal = season > 1 ? Math.Min(MaxSeasonTerms, series.Length / 3 / season) : 0;
        var far = Math.Min(1, maxSeasonal);
        var order = new ArimaOrder(0, 0, 0, 0, mayHaveMean);
        var best = new ArimaModel(series, season, order);
        var tried = new HashSet<ArimaOrder> { order };
        foreach (var first in (ArimaOrder[])
            [
                order with { HasMean = false },
                new(2, 2, far, far, mayHaveMean),
                new(1, 0, far, 0, mayHaveMean),
                new(0, 1, 0, far, mayHaveMean),
            ])
        {
            Try(first);
        }

        while (tried.Count < MaxModels && Neighbours(order, mayHaveMean).Any(Try))
        {
            // Continue from the improved model.
        }

        return best;

        bool Try(ArimaOrder next)
        {
            if (Math.Min(Math.Min(next.Ar, next.Ma), Math.Min(next.SeasonalAr, next.SeasonalMa)) < 0
                || Math.Max(next.Ar, next.Ma) > maxTerms
                || Math.Max(next.SeasonalAr, next.SeasonalMa) > maxSeasonal
                || !tried.Add(next))
            {
                return false;
            }

            var model = new ArimaModel(series, season, next);
            var isBetter = model.Criterion < best.Criterion;
            (best, order) = isBetter ? (model, next) : (best, order);
            return isBetter;
        }
    }

    // Adds or removes one term, one term of each kind, or the mean.
    private static IEnumerable<ArimaOrder> Neighbours(ArimaOrder order, bool mayHaveMean)
    {
        foreach (var (own, errors) in _moves)
        {
            yield return order with { SeasonalAr = order.SeasonalAr + own, SeasonalMa = order.SeasonalMa + errors };
            yield return order with { Ar = order.Ar + own, Ma = order.Ma + errors };
        }

        if (mayHaveMean)
        {
            yield return order with { HasMean = !order.HasMean };
        }
    }

    private static double[] FitAndForecast(double[] series, int season, int horizon)
    {
        var steps = new Differences(series, season);
        var forecast = Search(steps.Series, season, mayHaveMean: steps.Count < 2).Forecast(horizon);
        steps.Restore(forecast);
        return forecast;
    }

    // Compares the likelihood of the seasonal differences (Box and Cox, "An analysis of transformations", 1964).
    private static bool NeedsLogTransform(double[] series, int lag)
    {
        if (series.Min() <= 0)
        {
            return false;
        }

        var logs = Array.ConvertAll(series, value => Math.Log(value));
        return Math.Log(Differences.Variance(Differences.Compute(logs, lag))) + (2 * logs.Skip(lag).Average())
            < Math.Log(Differences.Variance(Differences.Compute(series, lag)));
    }
}
