namespace Ecom.Api.Training;

/// <summary>How each placement did on held-back visits and orders, beside plain baselines.</summary>
public sealed record ReplayReport
{
    /// <summary>The start of the held-back period.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>The time of the newest event.</summary>
    public required DateTimeOffset To { get; init; }

    /// <summary>The results by placement and task.</summary>
    public required IReadOnlyList<ReplayRow> Rows { get; init; }
}

/// <summary>The result of one placement at one task.</summary>
public sealed record ReplayRow
{
    /// <summary>The smallest sample that gets a verdict.</summary>
    public const int MinVisitors = 50;

    /// <summary>The name of the placement.</summary>
    public required string Placement { get; init; }

    /// <summary>What was predicted: first-view, next-view, first-order, next-order or rest-of-order.</summary>
    public required string Task { get; init; }

    /// <summary>Which products count: all, first (new to the customer) or repeat (bought before).</summary>
    public required string Targets { get; init; }

    /// <summary>The number of requests.</summary>
    public required int Cases { get; init; }

    /// <summary>The number of visitors who made them.</summary>
    public required int Visitors { get; init; }

    /// <summary>The result of the served lists.</summary>
    public required ReplayFigures Served { get; init; }

    /// <summary>The result without the visitor's history. It is null for views.</summary>
    public ReplayFigures? SignedOut { get; init; }

    /// <summary>The result of each baseline.</summary>
    public required IReadOnlyDictionary<string, ReplayFigures> Baselines { get; init; }

    /// <summary>The baseline with the highest hit rate.</summary>
    public required string BestBaseline { get; init; }

    /// <summary>The lower end of the 95 % interval of the lead over it, in hit rate.</summary>
    public required double GainLow { get; init; }

    /// <summary>The upper end of that interval.</summary>
    public required double GainHigh { get; init; }

    /// <summary>One of ahead, level, behind and too-few (under 50 visitors).</summary>
    public required string Verdict { get; init; }

    /// <summary>The same comparison in mean reciprocal rank. It is null if it was not recorded.</summary>
    public ReplayComparison? Mrr { get; init; }
}

/// <summary>The served lists beside the baseline that is best in one measure.</summary>
/// <param name="BestBaseline">The baseline with the highest value.</param>
/// <param name="GainLow">The lower end of the 95 % interval of the lead over it.</param>
/// <param name="GainHigh">The upper end of that interval.</param>
/// <param name="Verdict">One of ahead, level, behind and too-few (under 50 visitors).</param>
public sealed record ReplayComparison(string BestBaseline, double GainLow, double GainHigh, string Verdict);

/// <summary>The quality of lists of ten products. Each figure is from 0 to 1.</summary>
/// <param name="HitRate">The share of lists with a product that the visitor then viewed or bought.</param>
/// <param name="Mrr">The mean of 1 divided by the place of the first such product.</param>
/// <param name="Coverage">The share of all products that were in any list.</param>
public sealed record ReplayFigures(double HitRate, double Mrr, double Coverage);
