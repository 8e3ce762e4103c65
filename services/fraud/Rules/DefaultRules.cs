using Ecom.Shops.Tables;

namespace Ecom.Fraud.Rules;

/// <summary>The rules that the settings start from.</summary>
internal static class DefaultRules
{
    /// <inheritdoc cref="WeightedRules.Evidence"/>
    public static IReadOnlyDictionary<string, string> Evidence => WeightedRules.Evidence;

    public static Dictionary<string, RuleOptions> Create() => WeightedRules.Create();

    /// <summary>
    /// Returns the configured rules, with the amounts in unchanged default conditions converted to the shop's currency.
    /// </summary>
    public static Dictionary<string, RuleOptions> ForCurrency(
        string currency, IReadOnlyDictionary<string, RuleOptions> configured)
    {
        var (defaults, converted) =
            (WeightedRules.Create(), WeightedRules.Create(Currencies.MinorUnitsPerEuro(currency)));
        return configured.ToDictionary(
            rule => rule.Key,
            rule => defaults.GetValueOrDefault(rule.Key)?.When == rule.Value.When
                ? rule.Value with { When = converted[rule.Key].When }
                : rule.Value);
    }
}
