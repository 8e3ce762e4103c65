using System.Globalization;
using Ecom.Rules.Checking;

namespace Ecom.Fraud.Counters;

/// <summary>One of the shop's own fields of a payment.</summary>
internal sealed record PaymentField
{
    public const string Function = "field";

    // Larger numbers lose digits, and their sums could overflow.
    private const double MaxNumber = 1e15;

    /// <summary>The name under which payments send the field.</summary>
    public required string Name { get; init; }

    /// <summary>text, number or boolean.</summary>
    public required string Type { get; init; }

    /// <summary>What the field means.</summary>
    public string? Description { get; init; }

    /// <summary>How a rule refers to the field, which is also its name among the texts of a decision.</summary>
    public string Feature => GetFeature(Name);

    internal RuleType RuleType => Enum.Parse<RuleType>(Type, ignoreCase: true);

    public static string GetFeature(string name) => $"{Function}(\"{name}\")";

    public static bool IsFeature(string feature) => feature.StartsWith($"{Function}(", StringComparison.Ordinal);

    /// <summary>Returns the name inside a field's feature name. Other features are returned as they are.</summary>
    public static string GetName(string feature) => IsFeature(feature) ? feature[(Function.Length + 2)..^2] : feature;

    /// <summary>Reads a stored value as a number or as a boolean (0 or 1). Returns null if it is not one.</summary>
    public static double? ToNumber(string? text, RuleType type) => (type, text?.ToLowerInvariant()) switch
    {
        (RuleType.Boolean, "true" or "yes" or "1") => 1,
        (RuleType.Boolean, "false" or "no" or "0") => 0,
        (RuleType.Number, _) when double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            && Math.Abs(value) <= MaxNumber => value,
        _ => null,
    };

    public bool Accepts(string value) => RuleType == RuleType.Text || ToNumber(value, RuleType) is not null;
}
