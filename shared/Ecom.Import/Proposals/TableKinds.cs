using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>Finds what each table holds from the names of its columns, or asks.</summary>
internal static class TableKinds
{
    private const string QuestionId = "holds";
    private const string Orders = "orders";
    private const string Returns = "returns";
    private const string Other = "other";

    /// <param name="files">The drafts of each file.</param>
    public static void Resolve(MappingDraft[][] files)
    {
        var drafts = files.SelectMany(file => file).Distinct().ToArray();
        var kinds = drafts.ToDictionary(draft => draft, draft => draft.Recognised is null ? FindByNames(draft) : null);
        var orders = drafts.Where(one => kinds[one] == Orders || one.IsSales).OrderBy(one => one.Recognised is null)
            .ThenBy(one => CommonNames.Rank(ColumnName.Normalise(one.Sample.Stem), Targets.Order) is null)
            .ThenBy(one => !Has(one, CommonNames.Vague, Targets.Price, Targets.LinePrice)).ToArray();
        var (dated, lines) = (Array.Find(orders, IsDated), Array.Find(orders, one => HasGoods(one) && IsDated(one))
            ?? Array.Find(orders, HasGoods));
        foreach (var draft in drafts.Where(one => one.Recognised is null || one.FindAnswer(QuestionId) is not null))
        {
            // Payments, parcels and reviews have order numbers too, and would change the orders.
            var kind = kinds[draft] == Orders && draft != dated && draft != lines
                && !(IsDated(draft) && HasGoods(draft))
                ? null : kinds[draft];

            // Workbooks and archives often have notes and summaries besides the data.
            var isBeside = !Has(draft, Targets.Order, Targets.Time) && files.Any(
                file => file.Contains(draft) && file.Any(one => one.Recognised is not null || kinds[one] is not null));
            var isEmpty = draft.Sample.RowCount == 0 || draft.Sample.Columns.Length < 2;
            kind = isEmpty && drafts.Length == 1
                ? throw new SetupException($"{draft.Name}: there is no table with several "
                    + "columns, or no row below the header has as many columns as the header.")
                : draft.FindAnswer(QuestionId) is not null ? Ask(draft, null)
                : isEmpty ? Other
                : kind ?? (isBeside ? Other : Ask(draft, orders is [] && draft.Sample.Columns.Any(one => one.IsDate)
                && !MentionsReturns(draft.Sample.Stem) ? Orders : null));
            if (kind == Returns)
            {
                draft.Start(RecordKind.Orders, Returns);
                draft.SetAlways(Targets.IsReturn, "yes");
            }
            else if (Enum.Parse<RecordKind>(kind ?? Other, ignoreCase: true) is var holds
                && (holds != draft.Kind || draft.IsReturns))
            {
                draft.Start(holds);
            }
        }
    }

    public static bool MentionsReturns(string name) => CommonNames.Mentions(name, "refunded");

    private static string? FindByNames(MappingDraft draft)
    {
        var (hasOrder, hasGoods, isDated) = (Has(draft, Targets.Order), HasGoods(draft), IsDated(draft));
        var hasMoney = Has(draft, CommonNames.Vague, Targets.Price, Targets.LinePrice, "total");
        var hasBuyer = Has(draft, Targets.Customer, Targets.Email, "buyer");
        var hasOwnDate =
            draft.Sample.Columns.Any(one => (one.Is("refundTime") || one.Is("refund")) && !one.Values.Contains(null));
        return draft.Sample.Columns.Any(Words.HoldsEvents) ? "events"
            : MentionsReturns(draft.Sample.Stem) || hasOwnDate
                ? (hasOrder && (hasOwnDate ? !Has(draft, Targets.Time) || MentionsReturns(draft.Sample.Stem)
                : !(isDated && hasMoney && hasGoods)) ? Returns : null)
            : hasOrder ? (hasGoods || isDated || hasMoney ? Orders : null)
            : isDated && !Has(draft, "stock", "rating")
                && (draft.FindAnswer(Amounts.AmountId) is not null || (hasMoney && (hasBuyer || !hasGoods))
                || Has(draft, Targets.Quantity))
                ? Orders
            : hasGoods && !hasBuyer && !Has(draft, "rating")
            && (Has(draft, "stock") || (!isDated && (hasMoney || Has(draft, Targets.Product)))) ? "products"
            : hasBuyer && !hasGoods && !hasMoney
            && (Has(draft, Targets.Email, "city") || CommonNames.Mentions(draft.Sample.Stem, "buyer")) ? "customers"
            : null;
    }

    private static string? Ask(MappingDraft draft, string? suggested) =>
        draft.Ask(QuestionId, "This is no known export. What are its rows?", suggested,
            (Orders, "Orders or their lines"), ("products", "Products"), ("customers", "Customers"),
            ("events", "Behaviour, such as views and ratings"), ("payments", "Payments"),
            (Returns, "Returns or refunds of orders"), (Other, "Something else, which is not imported"));

    private static bool IsDated(MappingDraft draft) => draft[Targets.Time] is not null || Has(draft, Targets.Time)
        || (!Has(draft, Targets.Order) && draft.Sample.Columns.Any(one => one.IsDate));

    private static bool HasGoods(MappingDraft draft) =>
        draft.HasProducts || Has(draft, Targets.Product, Targets.Name)
            || (Has(draft, Targets.Order) && Has(draft, Targets.Quantity));

    private static bool Has(MappingDraft draft, params string[] targets) =>
        targets.Any(target => draft.Sample.Columns.Any(column => column.Is(target) && column.Fits(target)));
}
