using System.Globalization;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Scoring;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;

namespace Ecom.Fraud.Rules;

/// <summary>A rule of a set, compiled, and the reason that it gives when it holds.</summary>
internal sealed class ReadyRule
{
    // What the sentence to people has in braces besides value and threshold.
    private readonly FeatureSlot[] _named;
    private readonly string? _currency;
    private readonly bool _mayMeasureMoney;

    public ReadyRule(NamedRule rule, string? currency)
    {
        Named = rule;
        Compiled = rule.Rule.Problems(out var compiled).Count == 0 && compiled is not null
            ? compiled
            : throw new ArgumentException($"The rule {rule.Name} is wrong.", nameof(rule));
        _named =
        [
            .. RuleSchema.Language.Schema.Features.Where(feature =>
                rule.Rule.Text.Contains($"{{{feature.Name}}}", StringComparison.Ordinal)),
        ];
        _currency = currency;
        _mayMeasureMoney = currency is not null && Compiled.Features.Any(Words.IsMoney);
    }

    public NamedRule Named { get; }

    /// <summary>Number of what it is evidence of.</summary>
    public required int Evidence { get; init; }

    /// <summary>What it does, its weight considered.</summary>
    public required RuleAction Action { get; init; }

    public CompiledRule Compiled { get; }

    // A rule without a comparison of numbers says 1 of 1: it holds.
    public FraudReason ReasonFor(FactSlots slots)
    {
        var (value, threshold) = Compiled.Measure(slots.ViewFor(Compiled)) ?? (1, 1);
        var isMoney = _mayMeasureMoney && MeasuresMoney(slots);
        var text = Named.Rule.Text
            .Replace("{value}", Shown(value, isMoney), StringComparison.Ordinal)
            .Replace("{threshold}", Shown(threshold, isMoney), StringComparison.Ordinal);
        foreach (var feature in _named)
        {
            text = text.Replace(
                $"{{{feature.Name}}}",
                feature.Type == RuleType.Text ? slots.Texts[feature.Slot] ?? "unknown"
                : double.IsNaN(slots.Numbers[feature.Slot]) ? "unknown"
                : Shown(slots.Numbers[feature.Slot], _currency is not null && Words.IsMoney(feature.Name)),
                StringComparison.Ordinal);
        }

        // jsonb knows no -0.0, and a judgement must be the same when it is read again.
        return new FraudReason
        {
            Code = Named.Code,
            Text = text,
            Value = value + 0.0,
            Threshold = threshold + 0.0,
        };
    }

    private string Shown(double number, bool isMoney) => isMoney
        ? Words.Money(number, _currency!)
        : number.ToString("0.##", CultureInfo.InvariantCulture);

    // A quotient of amounts is none.
    private bool MeasuresMoney(FactSlots slots) => Compiled.Explain(slots.ViewFor(Compiled)).Conditions
        .FirstOrDefault(one => one is { Holds: true, Value: not null, Threshold: not null })
        is { Features: [var feature] } first
        && Words.IsMoney(feature.Name) && !first.Text.Contains('/', StringComparison.Ordinal);
}
