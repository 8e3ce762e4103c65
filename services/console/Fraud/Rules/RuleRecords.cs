using System.Text.RegularExpressions;
using Ecom.Console.Components;

namespace Ecom.Console.Fraud.Rules;

/// <summary>A version of a fraud rule.</summary>
public sealed partial record RuleVersion(
    string Code,
    int Version,
    string State,
    string When,
    double Weight,
    string Action,
    string Text,
    string? Note,
    string Author,
    string? Approver,
    DateTimeOffset CreatedAt,
    DateTimeOffset? ShadowAt,
    DateTimeOffset? ActivatedAt,
    string? Points = null,
    string? Group = null)
{
    /// <summary>The weight or the points, short enough for a table.</summary>
    public string Strength => Points is null ? FormattableString.Invariant($"Weight {Weight}")
        : Points.Any(char.IsLetter) ? "Points by formula"
        : $"Points {Points}";

    public string Address => Links.Escape($"/fraud/rules/{Code}?version={Version}");

    /// <summary>The reason, with a gap in place of each value that a payment fills in.</summary>
    public string Summary => Summarize(Text);

    public bool AwaitsApproval => State is "draft" or "shadow";

    public (string Text, Tone Tone) Status => State switch
    {
        "active" => ("Active", Tone.Good),
        "shadow" => ("In shadow", Tone.Info),
        "draft" => ("Draft", Tone.Warning),
        _ => ("Disabled", Tone.Neutral),
    };

    public static string Summarize(string text) => Placeholder().Replace(text, "[…]");

    /// <summary>Names the author of a change, which is the configuration for default rules.</summary>
    public static string? GetActor(string? name) => name == "configuration" ? "Default settings" : name;

    [GeneratedRegex(@"\{[^{}]+\}")]
    private static partial Regex Placeholder();
}

internal sealed record RuleChange(int Version, string Change, string ChangedBy, DateTimeOffset ChangedAt);

internal sealed record RuleSettings(RuleField[] Features);

internal sealed record RuleField(string Name, string? Unit, string Description);

internal sealed record ConditionCheck(ConditionError[] Diagnostics);

/// <summary>An error in a condition or formula.</summary>
public sealed record ConditionError(string Message, int Line, int Column);

internal sealed record RuleDetails(ShadowCounts? Shadow);

internal sealed record ShadowCounts(long Judged, long Held, long HeldFraud, long HeldGenuine, long HeldAllowed);

internal sealed record Backtest(bool Complete, BacktestResult Result);

internal sealed record BacktestResult(
    long Payments,
    long Held,
    long HeldAmount,
    LabelCounts KnownNow,
    DecisionChange[] Changes,
    Dictionary<string, long> NotStored,
    BacktestSample[] Samples);

internal sealed record LabelCounts(long Frauds, long Caught, long FalsePositives, long Unlabelled);

internal sealed record DecisionChange(string From, string To, long Payments, long Frauds, long Genuine, long Amount);

internal sealed record BacktestSample(
    string PaymentId, DateTimeOffset AttemptedAt, string Decision, string? WouldBe, bool? FraudNow);
