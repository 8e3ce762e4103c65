namespace Ecom.Lab;

/// <summary>Computes medians.</summary>
internal static class Median
{
    /// <summary>Returns the median: the mean of the two middle values for an even count, and 0 for no values.</summary>
    public static double Compute(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted.Length == 0 ? 0 : (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
    }
}
