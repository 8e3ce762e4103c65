using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>Finds what each table holds from the names of its columns, or asks.</summary>
internal static class TableKinds
{
    private const string QuestionId = "holds";
    private const string Orders = "orders";
    private const string Returns = "returns";
    private const string Other = "other";

    private static readonly (string, string)[] _choices =
    [
        (Orders, "Orders or their lines"), ("products", "Products"), ("customers", "Customers"),
        ("events", "Behaviour, such as views and ratings"), ("payments", "Payments"),
        (Returns, "Returns or refunds of orders"), (Other, "Something else, which is not imported"),
    ];

    /// <param name="files">The drafts of each file.</param>
    public static void Resolve(MappingDraft[][] files)
    {
        var drafts = files.SelectMany(file => file).Distinct().ToArray();
        var kinds = drafts.ToDictionary(draft => draft, draft => draft.Recognised is null ? FindByNames(draft) : null);
        var orders = drafts.Where(one => kinds[one] == Orders || one.IsSales).OrderBy(one => one.Recognised is null)
            .ThenBy(one => CommonNames.Rank(ColumnName.Normalise(one.Sample.Stem), Targets.Order) is null)
            .ThenBy(one => !Has(one, CommonNames.Vague, Targets.Price, Targets.LinePrice)).ToArray();
        var dated = Array.Find(orders, IsDated);
        var lines = Array.Find(orders, HasDatedGoods) ?? Array.Find(orders, HasGoods);
        foreach (var draft in drafts.Where(one => one.Recognised is null || one.Questions.IsAnswered(QuestionId)))
        {
            var isEmpty = draft.Sample.RowCount == 0 || draft.Sample.Columns.Length < 2;
            if (isEmpty && drafts.Length == 1)
            {
                throw new SetupException($"{draft.Name}: there is no table with several columns, or no row below the "
                    + "header has as many columns as the header.");
            }

            var kind = draft.Questions.IsAnswered(QuestionId) ? Ask(draft, null) : isEmpty ? Other : Infer(draft);
            Start(draft, kind ?? Other);
        }

        string? Infer(MappingDraft draft)
        {
            // Payments, parcels and reviews have order numbers too, and would change the orders.
            var isDoubtful = kinds[draft] == Orders && draft != dated && draft != lines && !HasDatedGoods(draft);
            if (kinds[draft] is { } kind && !isDoubtful)
            {
                return kind;
            }

            // Workbooks and archives often have notes and summaries besides the data.
            var isBeside = !Has(draft, Targets.Order, Targets.Time) && files.Any(
                file => file.Contains(draft) && file.Any(one => one.Recognised is not null || kinds[one] is not null));
            var mayBeOrders = orders is [] && HasDates(draft) && !MentionsReturns(draft.Sample.Stem);
            return isBeside ? Other : Ask(draft, mayBeOrders ? Orders : null);
        }
    }

    public static bool MentionsReturns(string name) => CommonNames.Mentions(name, "refunded");

    private static void Start(MappingDraft draft, string kind)
    {
        if (kind == Returns)
        {
            draft.Start(RecordKind.Orders, Returns);
            draft.SetAlways(Targets.IsReturn, "yes");
        }
        else if (Enum.Parse<RecordKind>(kind, true) is var holds && (holds != draft.Kind || draft.IsReturns))
        {
            draft.Start(holds);
        }
    }

    private static string? FindByNames(MappingDraft draft)
    {
        if (draft.Sample.Columns.Any(Words.HoldsEvents))
        {
            return "events";
        }

        var (hasOrder, hasGoods, isDated) = (Has(draft, Targets.Order), HasGoods(draft), IsDated(draft));
        var hasMoney = Has(draft, CommonNames.Vague, Targets.Price, Targets.LinePrice, "total");
        var isNamedReturns = MentionsReturns(draft.Sample.Stem);
        if (draft.Sample.Columns.Any(one => (one.Is("refundTime") || one.Is("refund")) && !one.Values.Contains(null)))
        {
            return hasOrder && (isNamedReturns || !Has(draft, Targets.Time)) ? Returns : null;
        }

        if (isNamedReturns)
        {
            return hasOrder && !(isDated && hasMoney && hasGoods) ? Returns : null;
        }

        if (hasOrder)
        {
            return hasGoods || isDated || hasMoney ? Orders : null;
        }

        var hasBuyer = Has(draft, Targets.Customer, Targets.Email, "buyer");
        var hasSales = draft.Questions.IsAnswered(Amounts.AmountId) || Has(draft, Targets.Quantity)
            || (hasMoney && (hasBuyer || !hasGoods));
        var hasOffers = Has(draft, "stock") || (!isDated && (hasMoney || Has(draft, Targets.Product)));
        var hasPeople = Has(draft, Targets.Email, "city") || CommonNames.Mentions(draft.Sample.Stem, "buyer");
        return hasSales && isDated && !Has(draft, "stock", "rating") ? Orders
            : hasOffers && hasGoods && !hasBuyer && !Has(draft, "rating") ? "products"
            : hasPeople && hasBuyer && !hasGoods && !hasMoney ? "customers"
            : null;
    }

    private static string? Ask(MappingDraft draft, string? suggested) =>
        draft.Questions.Ask(QuestionId, "This is no known export. What are its rows?", _choices, suggested);

    private static bool HasDatedGoods(MappingDraft draft) => IsDated(draft) && HasGoods(draft);

    private static bool HasDates(MappingDraft draft) => draft.Sample.Columns.Any(one => one.IsDate);

    private static bool IsDated(MappingDraft draft) =>
        draft[Targets.Time] is not null || Has(draft, Targets.Time) || (!Has(draft, Targets.Order) && HasDates(draft));

    private static bool HasGoods(MappingDraft draft) => draft.HasProducts || Has(draft, Targets.Product, Targets.Name)
        || (Has(draft, Targets.Order) && Has(draft, Targets.Quantity));

    private static bool Has(MappingDraft draft, params string[] targets) =>
        targets.Any(target => draft.Sample.Columns.Any(column => column.Is(target) && column.Fits(target)));
}
