namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Runs the selected forecasting methods on a file of series and measures their speed.</summary>
internal static class ForecastMethods
{
    /// <summary>Runs the requested methods in their standard order.</summary>
    /// <param name="wanted">Their names; null for all.</param>
    /// <param name="methods">The methods that suit the series. Each receives its name and returns its rows.</param>
    /// <exception cref="SetupException">A requested method is not available.</exception>
    public static EvaluatedModel[] Run(
        string[]? wanted, IReadOnlyList<(string Name, Func<string, EvaluatedModel[]> Measure)> methods)
    {
        string[] names = [.. methods.Select(method => method.Name)];
        if (wanted?.Except(names).FirstOrDefault() is { } unknown)
        {
            throw new SetupException(
                $"--methods: '{unknown}' is not a method for these series. They are: {string.Join(", ", names)}.");
        }

        return
        [
            .. methods.Where(method => wanted?.Contains(method.Name) ?? true)
                .SelectMany(method => method.Measure(method.Name)),
        ];
    }

    /// <summary>Adds the series that one core forecasts per second, unless the time was too short to measure.</summary>
    public static void AddSpeed(Dictionary<string, double> metrics, int series, double cpuSeconds)
    {
        if (cpuSeconds > 0)
        {
            metrics["seriesPerSecond"] = series / cpuSeconds;
        }
    }
}
