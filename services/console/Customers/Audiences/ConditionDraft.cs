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
        Joiner = expression is Junction { Operator: LogicalOperator.Or } ? "or" : "and";
        var clauses = parts
            .SelectMany(part => (part is Junction { Operator: LogicalOperator.Or } any ? any.Operands : [part]).Index())
            .Select(one => Clause.Read(one.Item, minorDigits) is { } clause
                ? clause with { IsAlternative = one.Index > 0 }
                : null)
            .ToArray();
        Clauses = [.. clauses.OfType<Clause>()];
        Formula = parts.Count > 0 && Clauses.Count == clauses.Length ? null : text;
    }

    public List<Clause> Clauses { get; }

    /// <summary>"and" or "or".</summary>
    public string Joiner { get; set; }

    /// <summary>If it is not null, it replaces the clauses.</summary>
    public string? Formula { get; set; }

    /// <summary>The condition in the rule language, or null while a clause is incomplete.</summary>
    public string? Text => Formula ?? (Clauses.Exists(clause => Write(clause) is null) ? null : Join(Write, " "));

    /// <summary>Puts a condition into words, unless it needs a formula.</summary>
    public static string Describe(string text, Format format)
    {
        var draft = new ConditionDraft(text, format.GetDigits());
        var words = draft.Join(clause => clause.Describe(format), ", ");
        return draft.Formula ?? char.ToUpperInvariant(words[0]) + words[1..];
    }

    /// <summary>Removes a clause. A double click may ask for one that is gone, or for the only one left.</summary>
    public void Remove(int index)
    {
        if (Clauses.Count > Math.Max(1, index))
        {
            if (!Clauses[index].IsAlternative && index + 1 < Clauses.Count)
            {
                Clauses[index + 1] = Clauses[index + 1] with { IsAlternative = false };
            }

            Clauses.RemoveAt(index);
        }
    }

    public void SwitchToFormula(string currency) => Formula = Join(one => one.Write(_minorDigits, currency), " ");

    private string? Write(Clause clause) => clause.Write(_minorDigits);

    private string Join(Func<Clause, string?> write, string separator)
    {
        var groups = new List<List<string>>();
        foreach (var clause in Clauses)
        {
            if (groups.Count == 0 || !clause.IsAlternative || Joiner == "or")
            {
                groups.Add([]);
            }

            if (write(clause) is { } text)
            {
                groups[^1].Add(text);
            }
        }

        return string.Join($"{separator}{Joiner} ", groups.Where(group => group.Count > 0)
            .Select(group => group is [var only] ? only : $"({string.Join(" or ", group)})"));
    }
}
