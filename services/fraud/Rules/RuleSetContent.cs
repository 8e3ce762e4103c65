using System.Text.Json.Serialization;

namespace Ecom.Fraud.Rules;

/// <summary>What a set of rules is made of.</summary>
internal sealed record RuleSetContent
{
    /// <summary>Version of the feature definitions.</summary>
    public required string Features { get; init; }

    public required double ReviewAt { get; init; }

    public required double BlockAt { get; init; }

    public required IReadOnlyList<NamedRule> Rules { get; init; }

    /// <summary>The shop's base currency, in which reasons name amounts; null in sets of earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Currency { get; init; }

    /// <summary>What rules are evidence of, by code; a rule that is not named stands for itself.</summary>
    /// <remarks>
    /// Null in stored sets of releases where every rule counted and the score alone could refuse: they judge as they
    /// did.
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? Evidence { get; init; }
}
