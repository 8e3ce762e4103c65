using System.Text.Json.Serialization;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;

namespace Ecom.Api.Fraud;

/// <summary>
/// The action that a matching rule takes in addition to adding its weight. Allow overrides block, and block overrides
/// review.
/// </summary>
[JsonConverter(typeof(JsonStringEnumConverter<RuleAction>))]
public enum RuleAction
{
    /// <summary>No action. The score decides.</summary>
    Score,

    /// <summary>The payment is sent to review, unless it is blocked.</summary>
    Review,

    /// <summary>The payment is blocked.</summary>
    Block,

    /// <summary>The payment is allowed, regardless of other rules.</summary>
    Allow,
}

/// <summary>The content of a rule version. It never changes once the version is created.</summary>
public sealed record RuleDefinition
{
    /// <summary>The condition, as written.</summary>
    public required string When { get; init; }

    /// <summary>The rule's contribution to the risk score, from 0 to 1.</summary>
    public required double Weight { get; init; }

    /// <summary>The additional action when the rule matches.</summary>
    public required RuleAction Action { get; init; }

    /// <summary>A one-sentence explanation for analysts.</summary>
    public required string Text { get; init; }

    /// <summary>An expression for the log-odds that a graded rule adds. Null for a rule with a weight.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Points { get; init; }

    /// <summary>The group within which only the strongest rule counts. Null if the rule stands alone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Group { get; init; }

    /// <summary>The condition and, if the rule has them, the points.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> Expressions => Points is null ? [When] : [When, Points];
}

/// <summary>A rule with its code and version.</summary>
public sealed record NamedRule
{
    public required string Code { get; init; }

    /// <summary>The rule's version, or 0 for the action of a list.</summary>
    public required int Version { get; init; }

    public required RuleDefinition Rule { get; init; }

    /// <summary>The name that decisions use for a matching shadow rule: code@version.</summary>
    public string Name => $"{Code}@{Version}";
}

/// <summary>A stored version of a rule.</summary>
public sealed record StoredRule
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
    public string? Description { get; init; }

    /// <summary>What is probably a mistake in a new draft. Absent otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Warnings { get; init; }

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
}

/// <summary>An entry in the audit log of a rule or list.</summary>
public sealed record RuleChange
{
    /// <summary>The position in the change log.</summary>
    public required long Position { get; init; }

    /// <summary>The affected rule version. Null for lists.</summary>
    public required int? Version { get; init; }

    /// <summary>
    /// The change: drafted, shadowed, activated, retired or rolled back for rules; created, changed, added, approved
    /// or removed for lists. A change to a rule that waits for a second person starts with "requested to be".
    /// </summary>
    public required string Change { get; init; }

    /// <summary>The API client that made the change.</summary>
    public required string ChangedBy { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}

/// <summary>The active rules.</summary>
public sealed record RulesResponse
{
    /// <summary>An identifier of the set of active rules.</summary>
    public required string Version { get; init; }

    /// <summary>The score, from 0 to 1, from which a payment is held for review.</summary>
    public required double ReviewAt { get; init; }

    /// <summary>The rule weight, from 0 to 1, from which a payment is blocked.</summary>
    public required double BlockAt { get; init; }

    /// <summary>The rules: allow rules first, then the strongest first.</summary>
    public required IReadOnlyList<NamedRule> Rules { get; init; }

    /// <summary>The shadow rules, as code@version. They are evaluated but do not affect decisions.</summary>
    public required IReadOnlyList<string> Shadow { get; init; }

    /// <summary>The features that rules can use.</summary>
    public required IReadOnlyList<FeatureResponse> Features { get; init; }
}

/// <summary>A feature that rules can use.</summary>
public sealed record FeatureResponse
{
    public required string Name { get; init; }

    public required RuleType Type { get; init; }

    /// <summary>The unit of a numeric feature. Null for a text feature.</summary>
    public required string? Unit { get; init; }

    /// <summary>A one-sentence description of the feature.</summary>
    public required string Description { get; init; }

    /// <summary>The formula of a named feature, or null if the feature is stored with the decision.</summary>
    public string? Formula { get; init; }
}

/// <summary>The result of validating a condition.</summary>
public sealed record ValidationResponse
{
    public required bool Valid { get; init; }

    /// <summary>The errors and their positions.</summary>
    public required IReadOnlyList<Diagnostic> Diagnostics { get; init; }

    /// <summary>What is probably a mistake, although the condition is valid.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The condition as normalized text, or null if it is invalid.</summary>
    public required string? When { get; init; }

    /// <summary>The cost of evaluating the condition, or null if it is invalid.</summary>
    public required RuleCost? Cost { get; init; }

    /// <summary>The features that the condition uses.</summary>
    public required IReadOnlyList<string> Features { get; init; }

    /// <summary>The lists that the condition uses.</summary>
    public required IReadOnlyList<string> Lists { get; init; }
}

/// <summary>A rule version and its results in shadow mode.</summary>
public sealed record RuleVersionResponse
{
    public required StoredRule Rule { get; init; }

    /// <summary>The results since the version entered shadow mode, or null if it never did.</summary>
    public required ShadowCounts? Shadow { get; init; }
}

/// <summary>The results of a rule over at most its last 30 days in shadow mode.</summary>
public sealed record ShadowCounts
{
    /// <summary>The number of payments assessed while the rule was in shadow mode.</summary>
    public required long Judged { get; init; }

    /// <summary>The number of payments that the rule matched.</summary>
    public required long Held { get; init; }

    /// <summary>The number of matched payments that are now labelled as fraud.</summary>
    public required long HeldFraud { get; init; }

    /// <summary>The number of matched payments that are now labelled as genuine.</summary>
    public required long HeldGenuine { get; init; }

    /// <summary>The number of matched payments that were allowed.</summary>
    public required long HeldAllowed { get; init; }
}
