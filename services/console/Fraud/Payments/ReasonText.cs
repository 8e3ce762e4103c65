using Ecom.Api.Fraud;

namespace Ecom.Console.Fraud.Payments;

/// <summary>Describes the rule, list or model behind a reason.</summary>
internal static class ReasonText
{
    extension(WeightedReason reason)
    {
        /// <summary>The weight of a rule, or the contribution on a scale that ends at a factor of 100.</summary>
        public double Strength => reason.Weight ?? Math.Min(1, Math.Abs(reason.Contribution ?? 0) / Math.Log(100));
    }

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
