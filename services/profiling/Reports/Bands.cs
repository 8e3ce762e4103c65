using System.Globalization;

namespace Ecom.Profiling.Reports;

/// <summary>Consecutive integer ranges. Each starts at one of the given numbers and ends before the next.</summary>
/// <param name="lowest">The lower bound of each range, in ascending order.</param>
internal sealed class Bands(params long[] lowest)
{
    /// <summary>The lower bounds for PostgreSQL's <c>width_bucket</c>, which numbers ranges from 1.</summary>
    public long[] LowerBounds => lowest;

    public int Count => lowest.Length;

    /// <summary>The label of each range, such as "3 to 4".</summary>
    public string[] Names { get; } = [.. lowest.Index().Select(band => string.Create(
        CultureInfo.InvariantCulture,
        $"{band.Item}{(band.Index == lowest.Length - 1 ? " or more" : FormatEnd(band.Item, lowest[band.Index + 1]))}"))];

    private static string FormatEnd(long from, long next) =>
        next == from + 1 ? "" : string.Create(CultureInfo.InvariantCulture, $" to {next - 1}");
}
