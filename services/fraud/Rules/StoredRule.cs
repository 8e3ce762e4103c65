namespace Ecom.Fraud.Rules;

/// <summary>A version of a rule as it is stored.</summary>
internal sealed record StoredRule
{
    /// <summary>The rule's unique name.</summary>
    public required string Code { get; init; }

    /// <summary>The version of the rule, from 1.</summary>
    public required int Version { get; init; }

    /// <summary>draft, shadow, active or retired.</summary>
    public required string State { get; init; }

    /// <summary>The condition, in the rule language.</summary>
    public required string When { get; init; }

    /// <summary>The risk that the rule adds when it matches, from 0 to 1.</summary>
    public required double Weight { get; init; }

    public required RuleAction Action { get; init; }

    /// <summary>The reason that is shown when the rule matches.</summary>
    public required string Text { get; init; }

    /// <summary>Why there is this version.</summary>
    public required string? Note { get; init; }

    /// <summary>Client of the key that drafted it; <c>configuration</c> for rules of the configuration.</summary>
    public required string Author { get; init; }

    /// <summary>Client of the key that activated it; null if nobody did.</summary>
    public required string? Approver { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>Since when it runs, or last ran, in the shadow.</summary>
    public required DateTimeOffset? ShadowAt { get; init; }

    /// <summary>When it was last activated; null if it never was.</summary>
    public required DateTimeOffset? ActivatedAt { get; init; }

    public required DateTimeOffset? RetiredAt { get; init; }

    /// <summary>Client of the key that took it out, or activated another version; null while it is in.</summary>
    public required string? RetiredBy { get; init; }

    public NamedRule ToNamed() => new()
    {
        Code = Code,
        Version = Version,
        Rule = new RuleDefinition { When = When, Weight = Weight, Action = Action, Text = Text },
    };
}
