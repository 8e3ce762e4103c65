using System.Text.Json.Serialization;
using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Lists;
using Ecom.Rules.Evaluation;

namespace Ecom.Fraud.Rules;

/// <summary>The content of a rule version. It never changes once the version is created.</summary>
internal sealed record RuleDefinition
{
    private const int MaxTextLength = 500;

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

    /// <summary>Compiles the rule and returns the validation errors by field. Empty if the rule is valid.</summary>
    public Dictionary<string, string[]> Validate(out CompiledRule? compiled)
    {
        var problems = new Dictionary<string, string[]>();
        if (!RuleSchema.GetLanguage(When).TryCompile(When, out compiled, out var diagnostics))
        {
            problems["when"] = [.. diagnostics.Select(diagnostic => diagnostic.ToString())];
        }

        if (When.Contains('\0'))
        {
            problems.TryAdd("when", ["It contains the character U+0000."]);
        }

        if (Points is not null && CompiledCondition.CompilePoints(Points).Diagnostics is { Count: > 0 } errors)
        {
            problems["points"] = [.. errors.Select(error => error.ToString())];
        }

        if (Group is not null && (Points is null || !RuleCode.IsValid(Group)))
        {
            problems["group"] = [Points is null ? "Only a rule with points can have a group." : RuleCode.Requirement];
        }

        if (Points is not null && Weight != 0)
        {
            problems["weight"] = ["A rule has either points or a weight."];
        }

        // A weight of zero is meaningful for a rule that has an action.
        if (Points is null && !(Weight <= 1 && (Action == RuleAction.Score ? Weight > 0 : Weight >= 0)))
        {
            problems["weight"] = ["Must be above 0 and at most 1. A rule with an action may also have 0."];
        }

        if (!Enum.IsDefined(Action))
        {
            problems["action"] = ["Must be Score, Review, Block or Allow."];
        }

        if (string.IsNullOrWhiteSpace(Text) || Text.Length > MaxTextLength)
        {
            problems["text"] = [$"Required: an explanation of at most {MaxTextLength} characters."];
        }

        return problems;
    }
}

/// <summary>A rule with its code and version.</summary>
internal sealed record NamedRule
{
    public required string Code { get; init; }

    /// <summary>The rule's version, or 0 for the action of a list.</summary>
    public required int Version { get; init; }

    public required RuleDefinition Rule { get; init; }

    /// <summary>The name that decisions use for a matching shadow rule: code@version.</summary>
    public string Name => $"{Code}@{Version}";

    /// <summary>Creates the rule that applies a list's own action.</summary>
    public static NamedRule FromList(EntityList list) => new()
    {
        // The first word of the code identifies the entity that the reason refers to.
        Code = $"{list.Entity}_list:{list.Name}",
        Version = 0,
        Rule = new RuleDefinition
        {
            When = $"{list.Entity} in list(\"{list.Name}\")",
            Weight = list.Action == RuleAction.Block ? 1 : 0,
            Action = list.Action ?? RuleAction.Score,
            Text = $"The {list.Entity.Replace('_', ' ')} is on the list {list.Name}.",
        },
    };
}
