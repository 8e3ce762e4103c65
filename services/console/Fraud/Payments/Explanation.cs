namespace Ecom.Console.Fraud.Payments;

/// <summary>Why a payment was allowed, held or blocked.</summary>
public sealed record Explanation(
    Payment Payment, StoredDecision Decision, Reason[] Reasons, FeatureSentence[] Features, Guid? RingId);

public sealed record StoredDecision(
    Prediction? Model,
    Prediction? Challenger,
    string? Fallback,
    bool Backfill,
    bool Degraded,
    IReadOnlyDictionary<string, string> Texts,
    IReadOnlyDictionary<string, double?> Features,
    string[] Shadow,
    string[]? ClearedReasons,
    string? TraceId,
    string? DegradedBecause = null,
    Risk? Risk = null,
    bool StepUp = false,
    Revision[]? Revisions = null,
    string[]? OtherIds = null);

/// <summary>A decision as it stood at first, or after a result from the bank.</summary>
public sealed record Revision(
    DateTimeOffset At,
    BankResult Result,
    string[] Conflicts,
    string Decision,
    bool StepUp,
    Risk? Risk,
    Reason[] Reasons,
    string[]? AddedFields = null);

public sealed record BankResult(
    string? ThreeDsResult,
    string? CvcResult,
    string? AvsResult,
    bool? Succeeded,
    string? OrderId,
    string? ProviderRisk = null,
    string? DeclineCode = null);

public sealed record Risk(string? Level, long ExpectedLoss, double? Threshold, string Source, bool LiabilityShift);

public sealed record Prediction(int Version, double Score, double? Anomaly, string Decision, double? Credibility);

public sealed record FeatureSentence(string Name, string Subject, string Text);

/// <summary>A rule or a feature of the model, with its weight or its contribution to the log-odds.</summary>
public sealed record Reason(string Code, string Text, double? Weight, double? Contribution)
{
    /// <summary>The weight of a rule, or the contribution on a scale that ends at a factor of 100.</summary>
    public double Strength => Weight ?? Math.Min(1, Math.Abs(Contribution ?? 0) / Math.Log(100));

    /// <summary>Names the rule, list or model behind a reason code.</summary>
    public static string NameSource(string code) => code.Split(':') switch
    {
        ["model", _] => "Fraud model",
        ["budget", _] => "Review budget",
        [_, var list] => $"List {list}",
        _ => Format.Words(code),
    };

    public static string LinkSource(string code) => code.Split(':') switch
    {
        ["model", _] => Links.Model("fraud"),
        ["budget", _] => "/fraud",
        ["legal_hold"] => "/settings/legal-holds",
        [_, var list] => Links.Escape($"/fraud/lists/{list}"),
        _ => Links.Escape($"/fraud/rules/{code}"),
    };
}
