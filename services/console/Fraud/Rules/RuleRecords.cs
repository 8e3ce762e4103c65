using System.Globalization;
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
    string? Group = null,
    string? Description = null)
{
    /// <summary>The headings of the list of rules, in order.</summary>
    public static IReadOnlyList<string> Sections { get; } =
    [
        "Waiting for approval", "Your rules", "Known fraud and open holds", "Bank and provider",
        "Shared cards, devices and addresses", "Declines and card testing", "The order", "Trust", "Disabled",
    ];

    /// <summary>What a match does to a payment.</summary>
    public string Effect => (Action, Points) switch
    {
        ("Block", _) => "Blocks the payment.",
        ("Review", _) => "Holds the payment.",
        ("Allow", _) => "Allows the payment.",
        (_, null) => FormattableString.Invariant($"Adds a weight of {Weight}."),
        _ when double.TryParse(Points, CultureInfo.InvariantCulture, out var points) => FormattableString.Invariant(
            $"{(points < 0 ? "Subtracts" : "Adds")} {Math.Abs(points)} point{(points is 1 or -1 ? "" : "s")}."),
        (_, ['-', ..]) when Description is not null => "Subtracts graded points.",
        _ => "Adds graded points.",
    };

    /// <summary>The heading under which the list shows the version.</summary>
    public string Section => (Group ?? Code.Split('_')[0]) switch
    {
        _ when AwaitsApproval => "Waiting for approval",
        _ when State == "retired" => "Disabled",
        _ when Description is null => "Your rules",
        "fraud" or "held" => "Known fraud and open holds",
        "bank" or "provider" => "Bank and provider",
        "sharing" or "address" => "Shared cards, devices and addresses",
        "declines" => "Declines and card testing",
        "verified" or "returning" => "Trust",
        _ => "The order",
    };

    public string Address => Links.Escape($"/fraud/rules/{Code}?version={Version}");

    /// <summary>What the rule looks for, or else its reason with a gap in place of each value.</summary>
    public string Summary => Description ?? Summarize(Text);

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

internal sealed record RuleField(string Name, string? Unit, string Description, string? Formula);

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
