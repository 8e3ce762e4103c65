namespace Ecom.Console.PricePlans;

/// <summary>A price test or a markdown. All amounts are in minor units.</summary>
public sealed record PricePlan<T>(Guid Id, string State, T Plan, string CreatedBy, TestResult? Result)
{
    public bool IsCancelled => State == "cancelled";

    public bool IsCurrent => State is "planned" or "running";
}

public sealed record PriceStep(DateOnly FirstDay, long Price);

public sealed record TestPlan(
    string ProductId,
    long Price,
    long TestPrice,
    DateOnly FirstDay,
    DateOnly LastDay,
    int Weeks,
    bool Feasible,
    string Explanation,
    IReadOnlyList<PriceStep> Steps,
    IReadOnlyList<string> Variants,
    IReadOnlyList<string> Warnings);

public sealed record TestResult(
    string Outcome,
    string Conclusion,
    string Measure,
    IReadOnlyList<TestedWeek> Weeks,
    TestEstimate? Elasticity,
    TestEstimate? Gain,
    double? ChanceOfGain);

public sealed record TestEstimate(double Expected, double Low95, double High95);

public sealed record TestedWeek(DateOnly FirstDay, long PlannedPrice, long? ChargedPrice, int Days, long Units);

public sealed record MarkdownPlan(
    string Name,
    DateOnly FirstDay,
    DateOnly ClearBy,
    int Products,
    long Units,
    ClearanceOutcome WithMarkdown,
    ClearanceOutcome WithoutMarkdown,
    string Explanation,
    IReadOnlyList<SkippedProduct> Skipped);

public sealed record ClearanceOutcome(long Revenue, long? NetRevenue, double Leftover, double ChanceOfClearing)
{
    /// <summary>The revenue without tax, which plans of earlier releases lack.</summary>
    public long Sales => NetRevenue ?? Revenue;

    public long UnitsLeft => (long)Math.Round(Leftover);
}

public sealed record SkippedProduct(string ProductId, string Reason);

public sealed record MarkdownProduct(
    string ProductId,
    long Price,
    long Units,
    int? Stock,
    IReadOnlyList<PriceStep> Steps,
    double Elasticity,
    string ElasticitySource,
    ClearanceOutcome WithMarkdown,
    string Explanation);
