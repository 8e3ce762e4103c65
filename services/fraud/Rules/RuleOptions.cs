namespace Ecom.Fraud.Rules;

/// <summary>A rule in the configuration. Its key is the rule code that alerts show.</summary>
internal sealed record RuleOptions
{
    /// <summary>Whether the rule is used. The default is true.</summary>
    public bool Enabled { get; set; } = true;

    /// <summary>The condition, in the rule language. <c>GET /v1/rules</c> lists the features it may use.</summary>
    public string When { get; set; } = "";

    /// <summary>The rule's contribution to the risk score, from 0 to 1. The score is 1 − ∏(1 − weight).</summary>
    public double Weight { get; set; }

    /// <summary>An additional action when the rule matches. By default there is none and the score decides.</summary>
    public RuleAction Action { get; set; }

    /// <summary>
    /// A one-sentence explanation for analysts. <c>{value}</c> and <c>{threshold}</c> are replaced with the two sides
    /// of the first true numeric comparison, and a feature name in braces is replaced with its value.
    /// </summary>
    public string Text { get; set; } = "";

    /// <summary>A numeric expression for the log-odds that the rule adds, instead of a weight.</summary>
    public string? Points { get; set; }

    /// <summary>The group within which only the strongest rule counts. By default the rule stands alone.</summary>
    public string? Group { get; set; }

    public RuleDefinition ToDefinition() =>
        new() { When = When, Weight = Weight, Action = Action, Text = Text, Points = Points, Group = Group };
}
