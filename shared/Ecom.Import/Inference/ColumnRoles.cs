using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Inference;

/// <summary>Applies the user's answers about what columns hold. They overrule any preset and inference.</summary>
internal static class ColumnRoles
{
    public const string Prefix = "role.";
    public const string Keep = "keep";

    private const string Unused = "none";
    private const string Shipping = "shipping";
    private const string Tax = "tax";
    private const string Refund = "refund";

    private static readonly Dictionary<string, string> _perLine = new()
    {
        [Targets.Discount] = "lineDiscount", [Shipping] = "lineShipping", [Tax] = "lineTax",
        [OptionalFields.Tax] = "includedLineTax",
    };

    // In the order in which they are applied.
    private static readonly string[] _roles = NameTerms.SplitWords(
        "order customer currency quantity returned price linePrice subtotal discount lineDiscountPercent shipping tax "
        + "includedTax fee total refunded status cancelled refund none keep");

    public static bool IsAnswered(MappingDraft draft, SampledColumn column) =>
        draft.FindAnswer(Prefix + column.Name) is not null;

    public static bool IsAmount(string target) =>
        Targets.IsNumber(target) || target is OptionalFields.Tax or OptionalFields.Shipping or "includedLineTax";

    public static void Apply(MappingDraft draft)
    {
        var answers = (
            from column in draft.Kind == RecordKind.Orders ? draft.Sample.Columns : []
            where IsAnswered(draft, column)
            let role = draft.Ask(Prefix + column.Name, $"What does {column.Name} hold?", null,
                [.. _roles.Select(one => (one, one))])
            where role is not (null or Keep)
            orderby Array.IndexOf(_roles, role)
            select (column, role)).ToArray();
        foreach (var target in answers.SelectMany(one => draft.GetFields(one.column)).Where(IsAmount))
        {
            draft.Replace(target, null);
        }

        foreach (var (column, role) in answers.Where(one => one.role != Unused))
        {
            Assign(draft, column, role);
        }

        draft.Notes.AddRange(draft.FindAnswerIds(Prefix).Except(draft.Sample.Columns.Select(column => column.Name))
            .Select(name => $"The answer about {name} is not used here, because there is no such column."));
    }

    private static void Assign(MappingDraft draft, SampledColumn column, string role)
    {
        switch (role)
        {
            case Targets.Status:
                draft.Replace(role, null);
                WordInference.SetStatus(draft, column);
                break;
            case Targets.Cancelled:
                Mark(draft, column, role, OrderState.None, "yes");
                break;
            case Refund:
                Mark(draft, column, Targets.PaymentStatus, OrderState.Refund, OrderState.Refund);
                break;
            case Targets.Quantity or Targets.Price or Targets.LinePrice:
                AssignToLine(draft, column, role);
                break;
            case Targets.Discount or Shipping or Tax or OptionalFields.Tax:
                var isPerLine = draft.Product is not null && AmountInference.VariesWithinOrders(draft, column);
                var target = isPerLine ? _perLine.GetValueOrDefault(role, role) : role;
                draft.Replace(target, draft[target] is { } other
                    ? SampledColumn.Join([.. other.Parts.DefaultIfEmpty(other), column])
                    : column);
                break;
            default:
                draft.Replace(role, column);
                break;
        }
    }

    // A line's amount that is below its price times its quantity states the discount, so both stay.
    private static void AssignToLine(MappingDraft draft, SampledColumn column, string role)
    {
        draft.Replace(role, column);
        if (Targets.IsPrice(role) && draft[Targets.Price] is { } price && draft[Targets.LinePrice] is { } amount
            && amount.Numbers.Index().Any(
                row => row.Item > price.Numbers[row.Index] * AmountInference.GetQuantity(draft, row.Index) * 1.001))
        {
            draft.Replace(role == Targets.Price ? Targets.LinePrice : Targets.Price, null);
        }

        if (draft.Product is null && draft.Mapping.Packed is null)
        {
            draft.SetAlways(Targets.Product, OrderEvents.UnnamedGoods);
        }
    }

    // A column such as "Cancelled on" marks a row by having any value.
    private static void Mark(MappingDraft draft, SampledColumn column, string target, string state, string meaning)
    {
        var words = WordInference.ReadWords(draft, column);
        var isMark = WordInference.FindState(column.Name) == state && column.Values.Contains(null);
        var marks = isMark ? [] : Array.FindAll(words, word => WordInference.FindState(word) == state);
        draft.Replace(target, column);
        draft.AddWords(target, marks is []
            ? [.. words.Where(word => RecordValues.ParseFlag(word) == false).Select(word => (word, "")), ("*", meaning)]
            : [.. marks.Select(word => (word, meaning)), ("*", "")]);
    }
}
