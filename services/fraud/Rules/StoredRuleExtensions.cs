namespace Ecom.Fraud.Rules;

/// <summary>Prepares a stored version for decisions and for responses.</summary>
internal static class StoredRuleExtensions
{
    public static StoredRule WithDescription(this StoredRule rule) =>
        rule with { Description = DefaultRules.Describe(rule.Code, rule.When) };

    public static NamedRule ToNamed(this StoredRule rule) => new()
    {
        Code = rule.Code,
        Version = rule.Version,
        Rule = new()
        {
            When = rule.When,
            Weight = rule.Weight,
            Action = rule.Action,
            Text = rule.Text,
            Points = rule.Points,
            Group = rule.Group,
        },
    };
}
