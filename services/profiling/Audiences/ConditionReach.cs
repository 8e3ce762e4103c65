using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;

namespace Ecom.Profiling.Audiences;

/// <summary>The customers that a condition can match regardless of the data: some, nobody or everybody.</summary>
internal enum Reach
{
    Some,
    Nobody,
    Everybody,
}

/// <summary>
/// Determines whether a condition is always false or always true. If fields are compared only with constants, the
/// result can change only at those constants, so testing all combinations of them and their neighbours is exhaustive. A
/// condition that uses arithmetic, compares fields with each other or has too many combinations is assumed to match
/// some customers.
/// </summary>
internal sealed class ConditionReach
{
    private const int MaxCombinations = 300_000;

    private readonly CompiledRule _rule;
    private readonly (int Slot, bool IsText, double[] Numbers, string?[] Texts)[] _choices;
    private readonly double[] _numbers;
    private readonly string?[] _texts;
    private readonly int _orders;
    private readonly int _sinceOrder;
    private readonly int _sinceFirstOrder;
    private bool _canMatch;
    private bool _canFail;

    private ConditionReach(CustomerFields fields, CompiledRule rule)
    {
        var schema = fields.Language.Schema;
        int GetSlot(string name) => rule.Features.Contains(name) ? schema.Find(name)!.Value.Slot : -1;
        _rule = rule;
        _numbers = new double[schema.NumberCount];
        _texts = new string?[schema.TextCount];
        _orders = GetSlot(CustomerFields.Orders);
        _sinceOrder = GetSlot(CustomerFields.DaysSinceOrder);
        _sinceFirstOrder = GetSlot(CustomerFields.DaysSinceFirstOrder);
        _choices =
        [
            .. rule.Features.Select(name => fields.All.First(field => field.Name == name)).Select(field => (
                schema.Find(field.Name)!.Value.Slot, field.Type == RuleType.Text,
                field.Type == RuleType.Text ? [] : ConditionValues.GetNumbers(rule, field),
                field.Type == RuleType.Text ? ConditionValues.GetTexts(rule, field) : [])),
        ];
    }

    public static Reach Analyse(CustomerFields fields, CompiledRule rule)
    {
        if (!rule.Parts.All(ConditionValues.IsSimple))
        {
            return Reach.Some;
        }

        var search = new ConditionReach(fields, rule);
        var combinations = search._choices.Aggregate(
            1.0, (product, choice) => product * (choice.Numbers.Length + choice.Texts.Length));
        if (combinations > MaxCombinations)
        {
            return Reach.Some;
        }

        search.Search(0);
        return search._canMatch ? search._canFail ? Reach.Some : Reach.Everybody : Reach.Nobody;
    }

    private void Search(int field)
    {
        if (_canMatch && _canFail)
        {
            return;
        }

        if (field == _choices.Length)
        {
            if (IsPossible())
            {
                var matches = _rule.Matches(new FeatureVector(_numbers, _texts));
                _canMatch |= matches;
                _canFail |= !matches;
            }

            return;
        }

        var (slot, isText, numbers, texts) = _choices[field];
        for (var i = 0; i < numbers.Length + texts.Length; i++)
        {
            if (isText)
            {
                _texts[slot] = texts[i];
            }
            else
            {
                _numbers[slot] = numbers[i];
            }

            Search(field + 1);
        }
    }

    // A customer with orders has both a first and a last order, in that order.
    private bool IsPossible()
    {
        var (last, first) = (Value(_sinceOrder), Value(_sinceFirstOrder));
        bool FitsOrders(double? since) =>
            Value(_orders) is not { } orders || since is not { } time || orders > 0 != double.IsNaN(time);
        var areInOrder = last is null || first is null || (last is double.NaN ? first is double.NaN : first >= last);
        return FitsOrders(last) && FitsOrders(first) && areInOrder;
    }

    private double? Value(int slot) => slot < 0 ? null : _numbers[slot];
}
