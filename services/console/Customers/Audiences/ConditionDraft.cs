using Ecom.Rules;
using Ecom.Rules.Syntax;

namespace Ecom.Console.Customers.Audiences;

/// <summary>A condition that is being edited: a list of comparisons, or a formula if it is more complex.</summary>
public sealed class ConditionDraft
{
    private readonly int _minorDigits;

    public ConditionDraft(string text, int minorDigits)
    {
        _minorDigits = minorDigits;
        IReadOnlyList<Expression> parts = Parser.TryParse(text, RuleLimits.Default, out var expression, out _)
            ? (expression as Junction)?.Operands ?? [expression]
            : [];
        Clauses = [.. parts.Select(part => Clause.Read(part, minorDigits)).OfType<Clause>()];
        Joiner = expression is Junction { Operator: LogicalOperator.Or } ? "or" : "and";
        Formula = parts.Count > 0 && Clauses.Count == parts.Count ? null : text;
    }

    public List<Clause> Clauses { get; }

    /// <summary>"and" or "or".</summary>
    public string Joiner { get; set; }

    /// <summary>If it is not null, it replaces the clauses.</summary>
    public string? Formula { get; set; }

    /// <summary>The condition in the rule language, or null while a clause is incomplete.</summary>
    public string? Text => Formula ?? (Written.Contains(null) ? null : string.Join($" {Joiner} ", Written));

    private IEnumerable<string?> Written => Clauses.Select(clause => clause.Write(_minorDigits));

    /// <summary>Puts a condition into words, unless it needs a formula.</summary>
    public static string Describe(string text, Format format)
    {
        var draft = new ConditionDraft(text, format.GetDigits());
        var clauses = draft.Clauses.Select(clause => clause.Describe(format))
            .Select((words, index) => index == 0 ? words : char.ToLowerInvariant(words[0]) + words[1..]);
        return draft.Formula ?? string.Join($", {draft.Joiner} ", clauses);
    }

    /// <summary>Removes a clause. A double click may ask for one that is gone, or for the only one left.</summary>
    public void Remove(int index)
    {
        if (Clauses.Count > Math.Max(1, index))
        {
            Clauses.RemoveAt(index);
        }
    }

    public void SwitchToFormula() => Formula = string.Join($" {Joiner} ", Written.OfType<string>());
}
