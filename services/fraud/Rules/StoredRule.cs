using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Rules;

/// <summary>A stored version of a rule.</summary>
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

    /// <summary>The expression for the log-odds that the rule adds. Null for a rule with a weight.</summary>
    public string? Points { get; init; }

    /// <summary>The group within which only the strongest rule counts. Null if the rule stands alone.</summary>
    public string? Group { get; init; }

    public required RuleAction Action { get; init; }

    /// <summary>The reason that is shown when the rule matches.</summary>
    public required string Text { get; init; }

    /// <summary>What a default rule looks for, in one sentence. Null if the condition is the shop's own.</summary>
    public string? Description => RuleDescriptions.Find(Code, When);

    /// <summary>The reason for creating this version.</summary>
    public required string? Note { get; init; }

    /// <summary>The API client that drafted the version, or <c>configuration</c> for a configured rule.</summary>
    public required string Author { get; init; }

    /// <summary>The API client that activated the version, or null if it was never activated.</summary>
    public required string? Approver { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>The time at which the version last entered shadow mode.</summary>
    public required DateTimeOffset? ShadowAt { get; init; }

    /// <summary>The time at which the version was last activated, or null if it never was.</summary>
    public required DateTimeOffset? ActivatedAt { get; init; }

    public required DateTimeOffset? RetiredAt { get; init; }

    /// <summary>The API client that retired the version or activated another one. Null if it is not retired.</summary>
    public required string? RetiredBy { get; init; }

    public NamedRule ToNamed() => new()
    {
        Code = Code,
        Version = Version,
        Rule = new() { When = When, Weight = Weight, Action = Action, Text = Text, Points = Points, Group = Group },
    };
}
