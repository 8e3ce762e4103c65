using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Inference;

/// <summary>Finds unread columns of orders whose values show that they matter.</summary>
internal static class UnreadColumns
{
    private const int MaxQuestions = 10;
    private const string Unpaid = "unpaid";

    public static void FindProductNames(MappingDraft draft) =>
        draft.Fill(Targets.Name, draft.Unused.FirstOrDefault(column => NamesProducts(draft, column)));

    public static void AskMeanings(MappingDraft draft)
    {
        foreach (var column in draft.Unused.Where(one => MayBeMark(one) || MayBeDiscount(draft, one))
            .Take(MaxQuestions).ToArray())
        {
            AskMeaning(draft, column);
        }
    }

    /// <summary>Asks whether orders count if they have neither a status nor a time of payment.</summary>
    public static void AskForUnpaid(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        if (parts.All(part => part.Lacks(Targets.Status, Targets.PaymentStatus))
            && draft.Unused.FirstOrDefault(one => one.Terms.Contains("paid") && one.IsTime && !one.IsNumber) is { } paid
            && paid.Values.Contains(null)
            && draft.Sample.GroupRows(draft[Targets.Order])
                .All(rows => rows.DistinctBy(row => paid.Values[row] is null).Count() == 1)
            && draft.Ask(Unpaid, $"Some orders have no value in {paid.Name}. Are they sales?", null,
                (OrderState.None, "No, leave them out as unpaid"), (OrderState.Sale, "Yes")) == OrderState.None)
        {
            draft.Set(Targets.Status, paid);
            draft.SetAlways(Targets.Status, Unpaid);
            draft.AddWords(Targets.Status, [(Unpaid, OrderState.None), ("*", OrderState.Sale)]);
        }
    }

    /// <summary>Returns whether a column called "Name" follows the product rather than the buyer.</summary>
    public static bool NamesProducts(MappingDraft draft, SampledColumn column)
    {
        return column.Is("name") && draft[Targets.Product] is { } product
            && draft.Sample.GroupRows(product) is var sales && sales.Count(Varies) * 10 <= sales.Length
            && (draft.Sample.GroupRows(draft[Targets.Order]).Any(Varies)
                || sales.Any(rows => !Varies(rows) && Differs(GetBuyer(draft), rows)));

        bool Varies(int[] rows) => Differs(column, rows);
    }

    private static SampledColumn? GetBuyer(MappingDraft draft) => draft[Targets.Customer] ?? draft[Targets.Email];

    private static bool Differs(SampledColumn? column, int[] rows) =>
        rows.Select(row => column?.Values[row]).OfType<string>().Distinct().Skip(1).Any();

    private static bool MayBeMark(SampledColumn column) =>
        column.IsUnknown && column.Terms.IsSubsetOf([NameTerms.Unknown, "flag", "order", "refund", "cancelled"])
        && column.Distinct.All(word => RecordValues.ParseFlag(word) is not null)
        && column.Values.Select(word => word is not null && RecordValues.ParseFlag(word) == true)
            .Distinct().Count() > 1;

    private static bool MayBeDiscount(MappingDraft draft, SampledColumn column) =>
        column.Terms.IsSubsetOf([NameTerms.Unknown, "percent", "rate"])
        && (column.Terms.Contains("percent") || column.Filled.Any(text => text.EndsWith('%')))
        && column.IsNumber && column.Numbers.Any(one => one is not (null or 0))
        && DiscountInference.FindColumn(draft) is null;

    // The answer replaces the terms of the name, so that the column is checked like one with a known name.
    private static void AskMeaning(MappingDraft draft, SampledColumn column)
    {
        (string, string)[] choices = MayBeMark(column)
            ? [(Targets.Cancelled, "The row was cancelled"), ("refund", "The row was returned or refunded")]
            : [(Targets.Discount, "A discount")];
        var meaning = draft.Ask($"meaning.{column.Name}", $"What does the column {MappingDraft.Describe(column)} mean?",
            null, [.. choices, ("other", "Something else, which is not imported")]);
        column.Terms.IntersectWith(["percent"]);
        column.Terms.Add(meaning ?? "other");
        draft.Fill(Targets.Cancelled, meaning == Targets.Cancelled ? column : null);
    }

    // Each store or till may count its receipts separately.
    public static void AskForStore(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        if (parts.Count > 1 || draft[Targets.Order] is not { } order || draft.IsAnswered(Targets.Order))
        {
            return;
        }

        var mixed = draft.Sample.GroupRows(order).Where(rows => Differs(GetBuyer(draft), rows)
            || (draft.Recognised is null && rows.Any(row => GetBuyer(draft)?.Values[row] is null))).ToArray();
        var (store, count) = draft.Sample.Columns.Where(column => column.Terms.Contains("store"))
            .Select(column => (column, Count: mixed.Where(rows => Differs(column, rows)).Sum(rows => rows.Length)))
            .DefaultIfEmpty().MaxBy(one => one.Count);

        // An import by a preset succeeds if it rejects a tenth of the rows at most.
        if (count * 10 > (draft.Recognised is null ? 0 : draft.Sample.RowCount))
        {
            draft.AskColumn(Targets.Order, SampledColumn.Join([store, order]), isOptional: false,
                $"The same {order.Name} occurs with several values of {store.Name}. If you imported these orders "
                + "before, other numbers make them count twice.");
        }
    }
}
