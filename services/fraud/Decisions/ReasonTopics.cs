namespace Ecom.Fraud.Decisions;

/// <summary>Groups features that tell an analyst the same fact, so that a decision names it only once.</summary>
internal static class ReasonTopics
{
    public const string Amount = "amount";
    public const string KnownFraud = "known fraud";

    /// <summary>How long and how well the shop knows the buyer.</summary>
    public const string Familiarity = "familiarity";

    /// <summary>How many cards, buyers, devices or payments belong together.</summary>
    public const string Volume = "volume";

    // The first topic with a part of the feature's name applies.
    private static readonly (string Topic, string[] Parts)[] _topics =
    [
        (KnownFraud, ["fraud"]),
        ("gift cards", ["gift"]),
        (Amount, ["amount", "_mean_", "goods_units"]),
        ("country", ["countr", "travel"]),
        (Familiarity,
            ["since_", "_days", "is_new", "is_guest", "settled", "established", "familiar", "_labels"]),
        ("authentication", ["authenticat"]),
        ("time", ["is_night", "hour_of_day"]),
        ("address check", ["address_check"]),
        ("code check", ["code_check"]),
        ("declines", ["failures", "failed_checks"]),
        (Volume, ["_spellings"]),
        ("refunds", ["refund"]),
        (Volume,
            ["ring_", "_cards", "_customers", "_buyers", "_devices", "_addresses", "_payments", "_purchases"]),
    ];

    /// <summary>Returns the topic of a feature. A feature that is unlike all others is its own topic.</summary>
    public static string Find(string feature) => Array.Find(
        _topics, one => one.Parts.Any(part => feature.Contains(part, StringComparison.Ordinal))).Topic ?? feature;
}
