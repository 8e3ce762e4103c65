using Ecom.Import.Inference;

namespace Ecom.Import.Proofs;

/// <summary>An amount for each sampled order: a figure of the reading, or a column of the file.</summary>
internal sealed record Series(string Name, double[] Values)
{
    public SampledColumn? Column { get; init; }

    /// <summary>The signs that it may have in a sum.</summary>
    public int[] Signs { get; init; } = [1, -1];

    public double Sum => Values.Sum();
}

/// <summary>The claim that one series is another plus or minus some more.</summary>
internal sealed record Equation(Series Target, Series Start, (Series Series, int Sign)[] Terms)
{
    /// <summary>The number of orders for which it is true.</summary>
    public int Matches { get; } =
        Enumerable.Range(0, Target.Values.Length).Count(at => IsTrue(Target, Start, Terms, at));

    public bool IsUsual => Matches * 2 > Target.Values.Length;

    public bool Holds => SumSearch.Holds(
        Target.Values.Length,
        Target.Values.Length - Matches,
        Target.Sum - Start.Sum - Terms.Sum(term => term.Sign * term.Series.Sum),
        Target.Sum);

    public static bool IsTrue(Series target, Series start, ReadOnlySpan<(Series Series, int Sign)> terms, int order)
    {
        var sum = start.Values[order];
        foreach (var (series, sign) in terms)
        {
            sum += sign * series.Values[order];
        }

        return SumSearch.IsNear(target.Values[order], sum);
    }

    public override string ToString() => $"{Target.Name} = {Start.Name}"
        + string.Concat(Terms.Select(term => $" {(term.Sign > 0 ? '+' : '−')} {term.Series.Name}"))
        + $" in {Matches} of {Target.Values.Length} orders checked.";
}

/// <summary>Finds the sum of series that equals another series in the most orders.</summary>
/// <remarks>
/// It tries all sums of up to three terms on a few orders. The best then gains terms that are 0 in most orders.
/// </remarks>
internal static class SumSearch
{
    private const int MaxTerms = 3;
    private const int Probes = 6;
    private const int MaxCandidates = 20;
    private const double MaxDifferingShare = 0.05;
    private const double MaxGapShare = 0.01;

    public static bool IsNear(double one, double other) => Math.Abs(one - other) <= 0.021 + (Math.Abs(one) * 0.0005);

    /// <summary>Allows for the few edited orders that every real export has.</summary>
    public static bool Holds(int orders, int differing, double gap, double total) =>
        differing == 0 || (differing <= orders * MaxDifferingShare && Math.Abs(gap) <= total * MaxGapShare);

    public static Equation Find(Series target, Series[] starts, Series[] terms)
    {
        (Series Series, int Sign)[] signed =
            [.. from term in terms where term != target from sign in term.Signs select (term, sign)];
        var filled = target.Values.Index().Where(one => one.Item > 0).Select(one => one.Index).ToArray();
        int[] probes = [.. filled.Chunk((filled.Length / Probes) + 1).Select(orders => orders[0])];
        var best = starts.Select(start => new Equation(target, start, [])).MaxBy(one => one.Matches)!;
        for (var count = 1; count <= MaxTerms && !best.Holds; count++)
        {
            var candidates =
                from chosen in Choose(signed, count)
                from start in starts
                where probes.Count(order => Equation.IsTrue(target, start, chosen, order)) * 2 >= probes.Length
                select new Equation(target, start, chosen);
            best = candidates.Take(MaxCandidates).Prepend(best).MaxBy(one => one.Matches)!;
        }

        return Extend(best, signed);
    }

    private static Equation Extend(Equation sum, (Series Series, int Sign)[] signed)
    {
        var orders = sum.Target.Values.Length;
        var longer = signed.Where(term => sum.Matches < orders && sum.Terms.All(one => one.Series != term.Series))
            .Select(term => new Equation(sum.Target, sum.Start, [.. sum.Terms, term])).MaxBy(one => one.Matches);
        return longer?.Matches > sum.Matches && longer.IsUsual ? Extend(longer, signed) : sum;
    }

    private static IEnumerable<T[]> Choose<T>(T[] all, int count, int start = 0) => count == 0 ? [[]] :
        from at in Enumerable.Range(start, all.Length - start)
        from rest in Choose(all, count - 1, at + 1)
        select (T[])[all[at], .. rest];
}
