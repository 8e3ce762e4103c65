using Ecom.Rules.Evaluation;

namespace Ecom.Fraud.Rules;

/// <summary>A rule that is evaluated but does not affect decisions.</summary>
/// <param name="Name">The name used in decisions: code@version.</param>
/// <param name="Rule">The condition.</param>
internal sealed record ShadowRule(string Name, CompiledRule Rule)
{
    /// <param name="named">A valid rule.</param>
    public static ShadowRule From(NamedRule named) => named.Rule.Validate(out var compiled).Count == 0
        ? new ShadowRule(named.Name, compiled!)
        : throw new ArgumentException($"The rule {named.Name} is invalid.", nameof(named));
}
