using System.Globalization;
using System.Text.RegularExpressions;
using Ecom.Api.Fraud;
using Ecom.Console.Components;

namespace Ecom.Console.Fraud.Rules;

/// <summary>Describes the versions of fraud rules.</summary>
internal static partial class RuleText
{
    extension(StoredRule rule)
    {
        /// <summary>What a match does to a payment.</summary>
        public string Effect => (rule.Action, rule.Points) switch
        {
            (RuleAction.Block, _) => "Blocks the payment.",
            (RuleAction.Review, _) => "Holds the payment.",
            (RuleAction.Allow, _) => "Allows the payment.",
            (_, null) => $"Adds a weight of {Format.Exact(rule.Weight)}.",
            _ when double.TryParse(rule.Points, CultureInfo.InvariantCulture, out var points) =>
                $"{(points < 0 ? "Subtracts" : "Adds")} {Format.Exact(Math.Abs(points))} "
                + (points is 1 or -1 ? "point." : "points."),
            (_, ['-', ..]) when rule.Description is not null => "Subtracts points by a formula.",
            _ => "Adds points by a formula.",
        };

        /// <summary>Whether a match speaks for a payment, so that the rule stops none.</summary>
        public bool Trusts =>
            rule.Action == RuleAction.Allow || rule.Effect.StartsWith("Subtracts", StringComparison.Ordinal);

        public string Address => Links.Escape($"/fraud/rules/{rule.Code}?version={rule.Version}");

        /// <summary>What the rule looks for, or else its reason with a gap in place of each value.</summary>
        public string Summary => rule.Description ?? Summarize(rule.Text);

        public bool AwaitsApproval => rule.State is "draft" or "shadow";

        public (string Text, Tone Tone) Status => rule.State switch
        {
            "active" => ("Active", Tone.Good),
            "shadow" => ("In shadow", Tone.Info),
            "draft" => ("Draft", Tone.Warning),
            _ => ("Disabled", Tone.Neutral),
        };
    }

    public static string Summarize(string text) => Placeholder().Replace(text, "[…]");

    /// <summary>Names the author of a change, which is the configuration for default rules.</summary>
    public static string? GetActor(string? name) => name == "configuration" ? "Default settings" : name;

    [GeneratedRegex(@"\{[^{}]+\}")]
    private static partial Regex Placeholder();
}
