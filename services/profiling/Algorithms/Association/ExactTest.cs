namespace Ecom.Profiling.Algorithms.Association;

/// <summary>Fisher's exact test for the co-occurrence of two events.</summary>
/// <remarks>Fisher, "The design of experiments", 1935. O(smaller count) at worst, a few steps as a rule.</remarks>
internal static class ExactTest
{
    /// <summary>Returns the probability of at least this many co-occurrences if the events are independent.</summary>
    /// <param name="both">Cases with both.</param>
    /// <param name="one">Cases with the first.</param>
    /// <param name="other">Cases with the second.</param>
    /// <param name="all">All cases.</param>
    public static double AtLeast(int both, int one, int other, int all)
    {
        if (both <= Math.Max(0, one + other - all))
        {
            return 1;
        }

        var term = Math.Exp(
            LogBinomial(one, both) + LogBinomial(all - one, other - both) - LogBinomial(all, other));
        var sum = term;
        for (var count = both; count < Math.Min(one, other) && (term > sum * 1e-16 || sum == 0); count++)
        {
            term *= (double)(one - count) / (count + 1) * (other - count) / (all - one - other + count + 1.0);
            sum += term;
        }

        return Math.Min(1, sum);
    }

    private static double LogBinomial(int from, int count) =>
        LogFactorial(from) - LogFactorial(count) - LogFactorial(from - count);

    // Stirling's series, whose three terms are exact to 1e-13 from 30 on; below by the recurrence.
    private static double LogFactorial(int n)
    {
        var (x, below) = (n + 1.0, 1.0);
        for (; x < 30; x++)
        {
            below *= x;
        }

        var inverse = 1 / (x * x);
        var stirling = ((x - 0.5) * Math.Log(x)) - x + (0.5 * Math.Log(2 * Math.PI));
        var correction = (1 / 12.0 - (inverse * (1 / 360.0 - (inverse / 1260)))) / x;
        return stirling + correction - Math.Log(below);
    }
}
