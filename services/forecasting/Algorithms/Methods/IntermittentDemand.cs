namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>The forecasting methods for intermittent demand.</summary>
public enum IntermittentMethod
{
    /// <summary>The mean size of a sale over the mean time between sales (Croston 1972).</summary>
    Croston,

    /// <summary>Croston's without its bias (Syntetos and Boylan 2005).</summary>
    Sba,

    /// <summary>
    /// The mean sale size times the probability of a sale, which decays for obsolete products (Teunter, Syntetos and
    /// Babai 2011).
    /// </summary>
    Tsb,

    /// <summary>
    /// Smooths the series aggregated over the mean interval between sales (Nikolopoulos and others 2011).
    /// </summary>
    Adida,

    /// <summary>
    /// Averages over all aggregation levels from one period to that of <see cref="Adida"/> (Petropoulos and Kourentzes
    /// 2015).
    /// </summary>
    Imapa,
}

/// <summary>Forecasts intermittent demand as a constant rate per period.</summary>
/// <remarks>
/// Sources: Croston, "Forecasting and stock control for intermittent demands", Operational Research Quarterly 1972;
/// Syntetos and Boylan, "The accuracy of intermittent demand estimates", Int. J. of Forecasting 2005; Teunter, Syntetos
/// and Babai, "Intermittent demand: linking forecasting to inventory obsolescence", European J. of Operational Research
/// 2011; Nikolopoulos and others, "An aggregate–disaggregate intermittent demand approach (ADIDA) to forecasting",
/// J. of the Operational Research Society 2011; Petropoulos and Kourentzes, "Forecast combinations for intermittent
/// demand", the same 2015. O(length) each.
/// </remarks>
/// <param name="method">The method to use.</param>
/// <param name="weight">The smoothing weight, in (0, 1]. The aggregating methods fit their own.</param>
public sealed class IntermittentDemand(IntermittentMethod method, double weight = 0.1) : IForecaster
{
    /// <inheritdoc/>
    public string Name { get; } = method switch
    {
        IntermittentMethod.Croston => "croston",
        IntermittentMethod.Sba => "sba",
        IntermittentMethod.Tsb => "tsb",
        IntermittentMethod.Adida => "adida",
        IntermittentMethod.Imapa => "imapa",
        _ => throw new ArgumentOutOfRangeException(nameof(method)),
    };

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(horizon);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(weight);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(weight, 1);
        var forecast = new double[horizon];
        if (history.IndexOfAnyExceptInRange(double.NegativeInfinity, 0) is var first and >= 0)
        {
            Array.Fill(forecast, method is IntermittentMethod.Adida or IntermittentMethod.Imapa
                ? FromAggregates(history)
                : FromSales(history, first));
        }

        return forecast;
    }

    // Initialised from the first sale, with the periods up to it as the first interval.
    private double FromSales(ReadOnlySpan<double> history, int first)
    {
        var (size, interval, probability, since) = (history[first], first + 1.0, 1 / (first + 1.0), 0);
        foreach (var units in history[(first + 1)..])
        {
            since++;
            probability += weight * ((units > 0 ? 1 : 0) - probability);
            if (units > 0)
            {
                size += weight * (units - size);
                interval += weight * (since - interval);
                since = 0;
            }
        }

        return method switch
        {
            IntermittentMethod.Tsb => size * probability,

            // The bias comes from varying intervals, so there is none if every period has a sale.
            IntermittentMethod.Sba when interval > 1 => (1 - (weight / 2)) * size / interval,
            _ => size / interval,
        };
    }

    private double FromAggregates(ReadOnlySpan<double> history)
    {
        var (sales, last) = (0, 0);
        for (var t = 0; t < history.Length; t++)
        {
            (sales, last) = history[t] > 0 ? (sales + 1, t + 1) : (sales, last);
        }

        var longest = (int)Math.Round((double)last / sales);
        var shortest = method == IntermittentMethod.Adida ? longest : 1;
        var mean = 0.0;
        Span<double> sums = history.Length <= 512 ? stackalloc double[history.Length] : new double[history.Length];
        for (var periods = shortest; periods <= longest; periods++)
        {
            // Buckets are aligned to the end of the series; the remainder at the start is dropped.
            var count = history.Length / periods;
            var aligned = history[(history.Length - (count * periods))..];
            for (var at = 0; at < count; at++)
            {
                sums[at] = 0;
                foreach (var units in aligned.Slice(at * periods, periods))
                {
                    sums[at] += units;
                }
            }

            mean += ExponentialSmoothing.Fit(sums[..count]).Level / periods / (longest - shortest + 1);
        }

        return Math.Max(0, mean);
    }
}
