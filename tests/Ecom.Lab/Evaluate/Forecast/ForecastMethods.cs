namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Which methods forecast a file of series, and how fast they are.</summary>
internal static class ForecastMethods
{
    /// <summary>Runs the methods that are asked for, in their usual order.</summary>
    /// <param name="wanted">Their names; null for all.</param>
    /// <param name="methods">Those that suit the series; each is given its name and returns its rows.</param>
    /// <exception cref="SetupException">One that is asked for is not among them.</exception>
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
