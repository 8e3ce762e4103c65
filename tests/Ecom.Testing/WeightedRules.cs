using System.Text.Json.Nodes;

namespace Ecom.Testing;

/// <summary>A shop's own fraud rules with fixed weights, whose scores do not depend on other payments.</summary>
public static class WeightedRules
{
    /// <summary>Gets the settings that define the rules.</summary>
    public static IReadOnlyDictionary<string, string?> Settings { get; } = Read();

    private static Dictionary<string, string?> Read()
    {
        using var file = typeof(WeightedRules).Assembly.GetManifestResourceStream("weighted-rules.json")!;
        return JsonNode.Parse(file)!.AsObject()
            .SelectMany(rule => rule.Value!.AsObject(), (rule, field) => (rule, field))
            .ToDictionary(one => $"Fraud:Rules:{one.rule.Key}:{one.field.Key}", one => one.field.Value?.ToString());
    }
}
