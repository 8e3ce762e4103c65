namespace Ecom.Profiling.Rules;

/// <summary>
/// An association rule: baskets that contain the entire antecedent tend to contain the consequent too.
/// </summary>
internal sealed record MinedRule
{
    /// <summary>One of <see cref="Profiling.Rules.RuleItems"/>.</summary>
    public required string Between { get; init; }

    /// <summary>The segment whose baskets were counted, or null for all baskets.</summary>
    public string? Segment { get; init; }

    public required string[] Antecedent { get; init; }

    public required string Consequent { get; init; }

    /// <summary>The number of baskets that contain both sides.</summary>
    public required int Baskets { get; init; }

    /// <summary>The number of baskets that contain the antecedent.</summary>
    public required int AntecedentBaskets { get; init; }

    public required double Support { get; init; }

    public required double Confidence { get; init; }

    public required double Lift { get; init; }

    /// <summary>One of <see cref="Profiling.Rules.RuleSource"/>.</summary>
    public required string Source { get; init; }

    /// <summary>The p-value, corrected for the number of rules tested. Null in runs of older versions.</summary>
    public double? PValue { get; init; }

    /// <summary>
    /// Returns by how much the lower end of the confidence's 99% Wilson interval exceeds the consequent's usual share.
    /// </summary>
    public double GetEvidence()
    {
        const double Z = 2.576;

        var centre = Baskets + (Z * Z / 2);
        var margin = Z * Math.Sqrt((Baskets * (1 - Confidence)) + (Z * Z / 4));
        var wilsonLowerBound = (centre - margin) / (AntecedentBaskets + (Z * Z));
        var usualShare = Confidence / Lift;
        return wilsonLowerBound - usualShare;
    }
}

/// <summary>The product details that association rules need.</summary>
internal sealed record RuleProduct
{
    public required string ProductId { get; init; }

    public required string Name { get; init; }

    /// <summary>The variant group, or null if the product has no variants.</summary>
    public string? GroupId { get; init; }

    public string? GroupName { get; init; }

    /// <summary>A path such as "Home / Lights", or empty if the product has no category.</summary>
    public required string Category { get; init; }
}
