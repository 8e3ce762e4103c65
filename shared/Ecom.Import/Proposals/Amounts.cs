using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Proposals;

/// <summary>Settles which column has the value of the goods, and what its amount is for.</summary>
internal static class Amounts
{
    public const string AmountId = "amount";
    public const string ScopeId = "amountPer";
    public const string Total = "total";

    private static readonly OrderedDictionary<string, string> _fields = new()
    {
        ["unit"] = Targets.Price, ["line"] = Targets.LinePrice, ["goods"] = "subtotal", ["order"] = Total,
    };

    // In order of preference.
    private static readonly string[] _names = [Targets.Price, Targets.LinePrice, CommonNames.Vague, Total];

    public static (string Choice, string Label)[] Scopes { get; } =
    [
        ("unit", "One unit"), ("line", "All units in the row"), ("goods", "The order's goods, after discounts"),
        ("order", "The whole order, with shipping and tax"),
    ];

    /// <summary>The fields and lists whose common names are those of amounts.</summary>
    public static string[] Names { get; } = [.. _names, .. Charges.Fields, "listPrice", "cost", "refunded"];

    /// <summary>Returns the column that gives the value of the goods, and what it is for.</summary>
    public static (SampledColumn? Column, string Scope) GetAmount(MappingDraft draft) => _fields
        .Select(one => (Column: draft[one.Value], one.Key))
        .FirstOrDefault(one => one.Column is not null, (null, "unit"));

    /// <param name="draft">The table.</param>
    /// <param name="all">All tables, because another may have the prices or the totals of the same orders.</param>
    public static void Resolve(MappingDraft draft, IReadOnlyList<MappingDraft> all)
    {
        var isHead = !draft.HasProducts && all.Any(one => one.IsSales && one.HasProducts && one[Targets.Time] is null);
        var related = all.Where(
            one => one == draft || one.Kind == RecordKind.Products || (one.IsSales && !one.HasProducts)).ToArray();
        var needsAmount = !isHead && !draft.HasPackedPrices;
        if (draft.Recognised is null)
        {
            FillByNames(draft, isHead, needsAmount);
            Charges.FillByNames(draft);
        }

        var unitPrice = draft.IsOpen(ScopeId) ? null : draft[Targets.Price];
        var sums = ResolveColumn(draft, isMissing: needsAmount && related.All(one => GetAmount(one).Column is null));
        ResolveScope(draft, sums);
        Charges.ResolveDiscount(draft, sums);
        Charges.ResolveTax(draft, sums, hasTotal: related.Any(one => one[Total] is not null));

        // If the owner has chosen the line's amount instead of the unit price, their difference is the discount.
        if (unitPrice is not null && GetAmount(draft) is ({ } amount, "line") && amount != unitPrice
            && draft.Find(Charges.DiscountFields) is null)
        {
            draft.Set(Targets.Price, unitPrice);
            SetGoods(draft, Targets.LinePrice, amount);
        }

        if (draft.Recognised is null && !draft.IsSettled("refunded") && IsAfterRefunds(draft))
        {
            draft.Set("refunded");
        }

        var hasLines = draft.Find(Targets.Price, Targets.LinePrice, Targets.Quantity) is not null;
        if (draft.Mapping.IsCommon && hasLines && !draft.HasProducts && !isHead)
        {
            draft.SetAlways(Targets.Product, OrderEvents.UnnamedGoods);
        }
    }

    /// <summary>Assigns the unit price or the line's amount. Both stay if their difference is a discount.</summary>
    public static void SetGoods(MappingDraft draft, string target, SampledColumn column)
    {
        draft.Settle(target, column);
        draft.SetOpen(ScopeId, false);
        if (target == Targets.Price || ExceedsPrice(draft, column))
        {
            var other = target == Targets.Price ? Targets.LinePrice : Targets.Price;
            draft.Ignore(draft[other]);
            draft.Set(other);
        }
    }

    private static bool ExceedsPrice(MappingDraft draft, SampledColumn amount) => draft[Targets.Price] is { } price
        && amount.Numbers.Index().Any(row => row.Item > price.Numbers[row.Index] * draft.Units(row.Index) * 1.001m);

    // Returns what the totals state about the column.
    private static StatedSums ResolveColumn(MappingDraft draft, bool isMissing)
    {
        var isChosen = _fields.Values.SkipLast(1).Any(draft.IsSettled);
        var isAnswered = draft.Questions.IsAnswered(AmountId);
        if (isAnswered && !isChosen)
        {
            SetAmount(draft, AskForAmount(draft, draft.Sample.Columns));
        }

        var sums = new StatedSums(draft);
        if (draft.Recognised is null && !isAnswered && !isChosen && (isMissing || sums.Disagree))
        {
            AskForAmount(draft, draft.Unused.Where(one => !one.IsHarmless).Prepend(GetAmount(draft).Column));
        }

        return sums;
    }

    private static void FillByNames(MappingDraft draft, bool isHead, bool needsAmount)
    {
        // In a table of orders whose lines are in another, any amount is the order's.
        var totals = draft.Match(Total).Concat(draft.Match(Total, CommonNames.Vague));
        draft.Fill(Total, totals.FirstOrDefault(one => !draft.Varies(one) && (isHead || !one.Is(CommonNames.Vague))));
        var named = _names.SelectMany(names => draft.Match(Total, names)).FirstOrDefault(one => one.HasAmounts);
        if (needsAmount && named is not null && draft.Lacks([.. _fields.Values.SkipLast(draft.HasProducts ? 1 : 0)]))
        {
            SetAmount(draft, named);
        }
    }

    private static SampledColumn? AskForAmount(MappingDraft draft, IEnumerable<SampledColumn?> columns) =>
        columns.OfType<SampledColumn>().Where(one => one.IsNumber).Distinct().ToArray() is [_, ..] numbers
            ? draft.AskColumn(AmountId, "Which column says what the customer paid for the goods?", numbers)
            : null;

    private static void SetAmount(MappingDraft draft, SampledColumn? column)
    {
        var (before, scope) = GetAmount(draft);
        if (before == column)
        {
            return;
        }

        // An order's total stays as the check of its lines.
        draft.Ignore(before);
        draft.Set(Targets.LinePrice);
        draft.Set(_fields[scope], scope == "order" && column is not null && draft.HasProducts ? before : null);
        var stated = column is null || draft.IsPacked ? null : FindStatedField(column);
        draft.SetOpen(ScopeId, column is not null && stated is null);
        draft.Move(column, stated ?? FindLikelyField(draft, column));
    }

    private static string? FindStatedField(SampledColumn column) => column.Is(CommonNames.Vague) ? null
        : _fields.Values.FirstOrDefault(column.Is)
            ?? (CommonNames.Mentions(column.Name, "unit") ? Targets.Price : null);

    // The preview shows this reading until the owner has said what the amount is for.
    private static string FindLikelyField(MappingDraft draft, SampledColumn? column)
    {
        var isPrice = column?.Is(Targets.Price) == true;
        var isOfOrder = column is not null && !draft.Varies(column)
            && (!draft.HasRowPerLine || (draft.HasBaskets && !isPrice));
        return isOfOrder ? Total : isPrice ? Targets.Price : Targets.LinePrice;
    }

    private static void ResolveScope(MappingDraft draft, StatedSums sums)
    {
        if (GetAmount(draft) is not ({ } column, var current))
        {
            return;
        }

        var isWhole = current is "goods" or "order";
        var differs = (draft.Mapping.IsCommon || draft.Questions.IsAnswered(ScopeId)) && draft.Varies(column);
        var choices = Array.FindAll(Scopes, one => IsPossible(one.Choice));
        var text = $"What is the amount in {column} for?{(differs ? " It differs between the rows of an order." : "")}";
        draft.SetOpen(ScopeId, draft.IsOpen(ScopeId) || (differs && isWhole));
        if (draft.Decide(ScopeId, sums.Scope ?? (HasOwnNames(draft) ? "unit" : null), text, choices, Matters) is { } scope)
        {
            // The lines that are packed into a row are all of the order's goods.
            draft.Move(column, _fields[scope == "line" && draft.IsPacked ? "goods" : scope]);
        }

        sums.UseAsChecks();

        bool IsPossible(string choice) => choice switch { "unit" => !draft.IsPacked, "line" => true, _ => !differs };

        bool Matters()
        {
            var hasCounts = draft[Targets.Quantity]?.Words.Any(word => CellValues.AsCode(word) != "1") == true;
            var hasCharges = (isWhole ? Charges.Fields : ["shipping"]).Any(field => draft[field]?.HasAmounts == true);
            return hasCounts || (differs ? isWhole : draft.HasBaskets || hasCharges);
        }
    }

    // A file that is written with the names of Ecom's fields means those fields, unless its rows speak against that.
    private static bool HasOwnNames(MappingDraft draft) =>
        (draft[Targets.Price], draft[Targets.Quantity], draft[Targets.Product])
            is ({ Name: Targets.Price } price, { Name: Targets.Quantity }, { } product)
        && !price.Numbers.Index().Where(row => row.Item > 0 && draft.Units(row.Index) > 0)
            .GroupBy(row => (product.Values[row.Index], row.Item / draft.Units(row.Index)), row => row.Item)
            .Any(rows => rows.Distinct().Count() > 1);

    // Some marketplaces report what was paid after refunds. The owner is then asked about their column.
    private static bool IsAfterRefunds(MappingDraft draft) =>
        (draft["refunded"], GetAmount(draft).Column) is ({ HasAmounts: true } refunds, { } paid)
        && draft.Sample.Columns.Any(before => refunds.Numbers.Index().All(row => row.Item is not { } back || back == 0
            || before.Numbers[row.Index] == paid.Numbers[row.Index] + Math.Abs(back)));
}
