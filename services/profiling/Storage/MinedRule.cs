namespace Ecom.Profiling.Storage;

/// <summary>Baskets with all of the left side tend to have the right side too.</summary>
internal sealed record MinedRule
{
    /// <summary>One of <see cref="Rules.RuleItems"/>.</summary>
    public required string Between { get; init; }

    /// <summary>The segment whose baskets were counted; null for all.</summary>
    public string? Segment { get; init; }

    public required string[] Antecedent { get; init; }

    public required string Consequent { get; init; }

    /// <summary>Baskets with both sides.</summary>
    public required int Baskets { get; init; }

    /// <summary>Baskets with the left side.</summary>
    public required int AntecedentBaskets { get; init; }

    public required double Support { get; init; }

    public required double Confidence { get; init; }

    public required double Lift { get; init; }

    /// <summary>One of <see cref="Rules.RuleSource"/>.</summary>
    public required string Source { get; init; }

    /// <summary>Chance to find a rule like this among all that were tried; null in runs of older versions.</summary>
    public double? PValue { get; init; }
}

/// <summary>What rules tell of a product.</summary>
internal sealed record RuleProduct
{
    public required string ProductId { get; init; }

    public required string Name { get; init; }

    /// <summary>A path such as "Home / Lights", or empty if the product has no category.</summary>
    public required string Category { get; init; }
}
