namespace Ecom.Api.Recommendation;

/// <summary>The changes that a rule would have made to logged responses.</summary>
public sealed record RuleSimulation
{
    /// <summary>The number of last week's responses that the rule was simulated on.</summary>
    public required int Answers { get; init; }

    /// <summary>The number of responses in which the rule changes a product or its position.</summary>
    public required int Changed { get; init; }

    /// <summary>The share of responses that change, from 0 to 1.</summary>
    public double ChangedShare => Answers == 0 ? 0 : (double)Changed / Answers;

    /// <summary>The products that the rule adds to responses, most frequent first.</summary>
    public required IReadOnlyList<ProductCount> Gained { get; init; }

    /// <summary>The products that the rule removes from responses, most frequent first.</summary>
    public required IReadOnlyList<ProductCount> Lost { get; init; }

    /// <summary>The number of clicks on products that the rule would have removed.</summary>
    public required int ClicksLost { get; init; }

    public required IReadOnlyList<RuleExample> Examples { get; init; }

    /// <summary>
    /// The active rules that claim the same position or have a different effect on the same products.
    /// </summary>
    public required IReadOnlyList<string> Conflicts { get; init; }
}

/// <summary>A product and the number of responses that it was added to or removed from.</summary>
public sealed record ProductCount
{
    public required string ProductId { get; init; }

    /// <summary>The number of responses.</summary>
    public required int Answers { get; init; }
}

/// <summary>The products of a response without and with the rule.</summary>
public sealed record RuleExample
{
    /// <summary>The id of the response.</summary>
    public required string RecommendationId { get; init; }

    /// <summary>The placement's name.</summary>
    public required string Placement { get; init; }

    /// <summary>The product ids without the rule.</summary>
    public required IReadOnlyList<string> Before { get; init; }

    /// <summary>The product ids with the rule.</summary>
    public required IReadOnlyList<string> After { get; init; }
}

/// <summary>An estimate of how other settings or rules would have performed on logged responses.</summary>
/// <remarks>
/// Each position of a response is a separate decision, as in the item-position click model of Li, Abbasi-Yadkori,
/// Kveton, Muthukrishnan, Vinay, Wen, "Offline evaluation of ranking policies with click models", KDD 2018: a click
/// depends on the product and its position, not on its neighbours.
/// </remarks>
public sealed record OffPolicyEstimation
{
    /// <summary>The number of responses that the estimate is based on.</summary>
    public required int Answers { get; init; }

    /// <summary>The number of positions that the estimate is based on.</summary>
    public required int Decisions { get; init; }

    /// <summary>The observed clicks per impression.</summary>
    public required double LoggedClickRate { get; init; }

    /// <summary>The estimated clicks per impression (self-normalised).</summary>
    public required double ClickRate { get; init; }

    /// <summary>
    /// The lower bound of the estimate's 95 % confidence interval. It is valid for a single check, not for repeated
    /// ones.
    /// </summary>
    public required double Low { get; init; }

    /// <summary>The upper bound of the 95% interval of the click rate.</summary>
    public required double High { get; init; }

    /// <summary>
    /// The plain inverse propensity estimate. A large gap to the self-normalised one indicates too little data.
    /// </summary>
    public required double UnnormalisedClickRate { get; init; }

    /// <summary>The effective sample size, in decisions.</summary>
    public required double EffectiveSize { get; init; }

    /// <summary>
    /// The mean importance weight. It is about 1 if the log covers what the evaluated settings would show, and lower
    /// otherwise.
    /// </summary>
    public required double Support { get; init; }

    /// <summary>Why no estimate is possible, or null if there is one.</summary>
    public string? Refusal { get; init; }
}
