using System.Collections.Frozen;
using Ecom.Rules.Syntax;
using F23.StringSimilarity;

namespace Ecom.Rules.Checking;

/// <summary>The type of a value in a rule.</summary>
public enum RuleType
{
    /// <summary>A finite 64-bit floating-point number.</summary>
    Number,

    /// <summary>A string, compared ordinally and case-sensitively.</summary>
    Text,

    /// <summary>True or false.</summary>
    Boolean,
}

/// <summary>A feature that rules can use.</summary>
/// <param name="Name">The feature name.</param>
/// <param name="Type">The type of its values.</param>
/// <param name="Slot">
/// The index of its value: in <see cref="Evaluation.FeatureVector.Texts"/> for text, otherwise in
/// <see cref="Evaluation.FeatureVector.Numbers"/>.
/// </param>
public readonly record struct FeatureSlot(string Name, RuleType Type, int Slot);

/// <summary>A feature that is computed from others whenever a rule reads it.</summary>
/// <param name="Expression">The checked formula.</param>
/// <param name="Types">The type of each of its nodes.</param>
internal sealed record Formula(Expression Expression, IReadOnlyDictionary<Expression, RuleType> Types)
{
    /// <summary>The type of its value: a number or a boolean.</summary>
    public RuleType Type => Types[Expression];
}

/// <summary>The features that rules can use and their types, as provided by the host.</summary>
public sealed class FeatureSchema
{
    private readonly FrozenDictionary<string, FeatureSlot> _byName;
    private readonly Dictionary<string, Formula> _formulas = new(StringComparer.Ordinal);

    /// <param name="features">
    /// The feature names (or the texts of <see cref="HostCalls"/>) and types. Their order determines the slots. An
    /// invalid or duplicate name throws an exception.
    /// </param>
    public FeatureSchema(IEnumerable<KeyValuePair<string, RuleType>> features)
    {
        ArgumentNullException.ThrowIfNull(features);
        var slots = new List<FeatureSlot>();
        foreach (var (name, type) in features)
        {
            if (!Parser.IsFeatureName(name) && !HostCalls.IsName(name))
            {
                throw new ArgumentException($"'{name}' is not a valid feature name.", nameof(features));
            }

            slots.Add(new FeatureSlot(name, type, type == RuleType.Text ? TextCount++ : NumberCount++));
        }

        Features = slots;
        _byName = slots.ToFrozenDictionary(slot => slot.Name, StringComparer.Ordinal);
    }

    /// <param name="features">The features whose values the host supplies.</param>
    /// <param name="formulas">
    /// The names and texts of computed features. Each can use those before it. An invalid one throws an exception.
    /// </param>
    public FeatureSchema(
        IEnumerable<KeyValuePair<string, RuleType>> features, IEnumerable<(string Name, string Text)> formulas)
        : this(features)
    {
        ArgumentNullException.ThrowIfNull(formulas);
        foreach (var (name, text) in formulas)
        {
            var checker = new TypeChecker(this);
            if (!Parser.TryParse(text, RuleLimits.Default, out var expression, out var error)
                || checker.Check(expression) is null or RuleType.Text || FindType(name) is not null)
            {
                throw new ArgumentException(
                    $"The formula '{name}' is invalid. {error}{string.Join(' ', checker.Errors)}", nameof(formulas));
            }

            _formulas[name] = new Formula(expression, checker.Types);
        }
    }

    /// <param name="first">A schema whose features, slots and formulas are kept.</param>
    /// <param name="more">Further features.</param>
    public FeatureSchema(FeatureSchema first, IEnumerable<KeyValuePair<string, RuleType>> more)
        : this(first.Features.Select(feature => KeyValuePair.Create(feature.Name, feature.Type)).Concat(more)) =>
        _formulas = first._formulas;

    /// <summary>The features whose values the host supplies, in the order given.</summary>
    public IReadOnlyList<FeatureSlot> Features { get; }

    /// <summary>The number of slots for numbers and booleans.</summary>
    public int NumberCount { get; }

    /// <summary>The number of slots for text.</summary>
    public int TextCount { get; }

    /// <summary>Returns the feature with the given name, or null if there is none.</summary>
    public FeatureSlot? Find(string name) => _byName.TryGetValue(name, out var slot) ? slot : null;

    /// <summary>Returns the type of a supplied or computed feature, or null if there is none.</summary>
    public RuleType? FindType(string name) => Find(name)?.Type ?? FindFormula(name)?.Type;

    internal Formula? FindFormula(string name) => _formulas.GetValueOrDefault(name);

    internal Formula? FindFormula(Expression part) => part is FeatureReference one ? FindFormula(one.Name) : null;

    /// <summary>Returns the feature that a call refers to, or null if it is a function call.</summary>
    internal FeatureSlot? Find(Call call) => HostCalls.GetFeature(call) is { } name ? Find(name) : null;

    /// <summary>Returns the feature name closest to a misspelt one, or null if none is close.</summary>
    public string? FindNearest(string name) =>
        FindNearest(name, Features.Select(feature => feature.Name).Concat(_formulas.Keys));

    /// <summary>Returns the known name closest to a misspelt one, or null if none is close.</summary>
    public static string? FindNearest(string name, IEnumerable<string> known)
    {
        var nearest = known
            .Select(other => (Name: other, Distance: (int)new Levenshtein().Distance(name, other)))
            .DefaultIfEmpty((Name: "", Distance: int.MaxValue))
            .MinBy(candidate => candidate.Distance);
        return nearest.Distance <= Math.Max(2, name.Length / 4) ? nearest.Name : null;
    }
}
