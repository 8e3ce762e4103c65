using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Inference;

/// <summary>Applies the user's answers about what columns hold. They overrule any preset and inference.</summary>
internal static class ColumnRoles
{
    public const string Prefix = "role.";
    public const string Keep = "keep";
    public const string Unused = "none";
    public const string Shipping = "shipping";
    public const string Tax = "tax";
    public const string Total = "total";
    public const string Subtotal = "subtotal";
    public const string Refunded = "refunded";
    public const string Refund = "refund";

    private static readonly Dictionary<string, string> _perLine = new()
    {
        [Targets.Discount] = "lineDiscount", [Shipping] = "lineShipping", [Tax] = "lineTax",
        [OptionalFields.Tax] = "includedLineTax",
    };

    public static OrderedDictionary<string, string> Labels { get; } = new()
    {
        [Targets.Order] = "The order number",
        [Targets.Customer] = "The customer",
        [Targets.Currency] = "The currency",
        [Targets.Quantity] = "The number of units",
        [Targets.Returned] = "The number of returned units",
        [Targets.Price] = "The price of one unit",
        [Targets.LinePrice] = "The amount for all goods in the row",
        [Subtotal] = "The goods of the whole order, after discounts",
        [Targets.Discount] = "A discount that is still to be taken off",
        [Targets.DiscountPercent] = "A discount in percent",
        [Shipping] = "Shipping that the buyer paid",
        [Tax] = "Tax that is added to the prices",
        [OptionalFields.Tax] = "Tax that the prices include",
        ["fee"] = "A fee that the buyer paid",
        [Total] = "The order's total, with shipping and tax",
        [Refunded] = "Money that was paid back",
        [Targets.Status] = "The order's status",
        [Targets.Cancelled] = "It marks the rows that are no sales",
        [Refund] = "It marks the sales that were refunded",
        [Unused] = "Something else, so don't read it",
        [Keep] = "Leave it as it is",
    };

    public static bool IsAmount(string target) =>
        Targets.IsNumber(target) || target is OptionalFields.Tax or OptionalFields.Shipping or "includedLineTax";

    public static void Apply(MappingDraft draft)
    {
        var answers = (
            from column in draft.Kind == RecordKind.Orders ? draft.Sample.Columns : []
            where draft.FindAnswer(Prefix + column.Name) is not null
            let role = draft.Ask(Prefix + column.Name, $"What does {column.Name} hold?", null,
                [.. Labels.Select(label => (label.Key, label.Value))])
            where role is not (null or Keep)
            orderby Labels.IndexOf(role)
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
