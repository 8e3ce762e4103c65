using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>Settles the columns of discounts, shipping and tax, and whether the prices include them.</summary>
internal static class Charges
{
    public const string Discount = Targets.Discount;
    public const string Tax = "tax";
    public const string TaxRate = "taxRate";
    public const string Included = "included";
    public const string TaxesIncluded = "taxesIncluded";

    private const string LineDiscount = "lineDiscount";

    private static readonly Dictionary<string, string> _perLine = new()
    {
        [Discount] = LineDiscount, ["shipping"] = "lineShipping", [Tax] = "lineTax",
        [OptionalFields.Tax] = "includedLineTax",
    };

    public static (string Choice, string Label)[] Discounts { get; } =
    [
        ("line-amount", "An amount off the line"), ("order-amount", "An amount off the whole order"),
        ("percent", "A percentage: 20 is 20% off"), ("share", "A share of the price: 0.2 is 20% off"),
        (Included, "Already taken off the prices"),
    ];

    public static (string Choice, string Label)[] Taxes { get; } =
        [("added", "On top of the prices"), (Included, "Within the prices")];

    public static string[] DiscountFields { get; } = [Discount, LineDiscount, Targets.DiscountPercent];

    public static string[] ShippingFields { get; } = ["shipping", "lineShipping", OptionalFields.Shipping];

    public static string[] TaxFields { get; } = [Tax, "lineTax", OptionalFields.Tax, "includedLineTax"];

    public static string[] Fields { get; } = [.. DiscountFields, .. ShippingFields, .. TaxFields];

    public static (SampledColumn? Column, string Meaning) GetDiscount(MappingDraft draft) =>
        Array.Find(DiscountFields, field => draft[field] is not null) switch
        {
            null => (draft.IncludedDiscount, Included),
            Discount => (draft[Discount], "order-amount"),
            LineDiscount => (draft[LineDiscount], "line-amount"),
            var rate => (draft[rate], draft.Mapping.Scale.ContainsKey(rate) ? "share" : "percent"),
        };

    public static (SampledColumn? Column, string Basis) GetTax(MappingDraft draft) =>
        draft.Find(Tax, "lineTax") is { } added && draft.Mapping.Always.GetValueOrDefault(TaxesIncluded) != "yes"
            ? (added, "added")
            : (draft.Find(TaxFields), Included);

    public static void FillByNames(MappingDraft draft)
    {
        foreach (var fields in (string[][])[ShippingFields, TaxFields, DiscountFields])
        {
            var named = fields.SelectMany(names => draft.Match(fields[0], names));
            if (draft.Lacks(fields) && named.FirstOrDefault() is { } column)
            {
                Add(draft, fields == TaxFields ? OptionalFields.Tax : fields[0], column);
                draft.SetOpen(fields[0], fields != ShippingFields);
            }
        }
    }

    /// <summary>Adds a column to an order's amount, or to that of its lines if the rows of an order differ.</summary>
    public static void Add(MappingDraft draft, string target, SampledColumn column)
    {
        var varies = draft.Varies(column);
        if (target == Discount)
        {
            // A discount that the rows of an order repeat may be that of each line.
            var isRepeated = draft.Orders.Any(rows => rows.Count(row => column.Numbers[row] is not (null or 0)) > 1);
            draft.SetOpen(Discount, HasSurcharges(draft, column) || (isRepeated && !varies));
        }

        // Without an order number or a buyer, equal rows become one order, which must keep the amounts of each.
        var isPerLine = varies || draft.Find(Targets.Order, Targets.Customer, Targets.Email) is null;
        target = isPerLine && draft.HasRowPerLine ? _perLine.GetValueOrDefault(target, target) : target;
        draft.Set(target, draft[target] is { } other ? SampledColumn.Join(other, column) : column);
    }

    /// <summary>Reads a column as the rate of tax, be it written as 19, 19% or 0.19.</summary>
    public static void SetTaxRate(MappingDraft draft, SampledColumn column)
    {
        draft.Settle(TaxRate, column);
        draft.Scale(TaxRate, column.Numbers.Any(rate => rate >= 1) ? 0.01m : 1);
        draft.SetOpen(Tax, draft.IsOpen(Tax) || draft.Find(TaxFields) is null);
    }

    public static void SetTax(MappingDraft draft, bool isIncluded)
    {
        draft.Move(draft[OptionalFields.Tax], Tax);
        draft.Move(draft["includedLineTax"], "lineTax");
        draft.Move(draft["includedLineShippingTax"], "lineShippingTax");
        draft.Set(TaxesIncluded);
        draft.SetAlways(TaxesIncluded, isIncluded ? "yes" : "no");
        draft.SetOpen(Tax, false);
    }

    public static void ResolveDiscount(MappingDraft draft, StatedSums sums)
    {
        if (draft.Find(DiscountFields) is not { } column)
        {
            return;
        }

        var isMixed = HasSurcharges(draft, column);
        var text = $"What do the values of {column} mean?"
            + (isMixed ? " Some are positive and some negative, so they cannot all be taken off." : "");
        var choices = Array.FindAll(Discounts, one => one.Choice == Included || (!isMixed && IsPossible(one.Choice)));
        var stated = isMixed ? null : sums.Discount;
        if (draft.Decide(Discount, stated, text, choices, () => column.HasAmounts) is { } meaning)
        {
            SetDiscount(draft, column, meaning);
        }

        bool IsPossible(string meaning) => meaning switch
        {
            "share" => IsRate(draft, column, whole: 1),
            "percent" => IsRate(draft, column, whole: 100),
            "order-amount" => !draft.Varies(column),
            _ => true,
        };
    }

    /// <param name="draft">The table.</param>
    /// <param name="sums">What its totals state.</param>
    /// <param name="hasTotal">Whether each order has a total, which shows whether its tax came on top.</param>
    public static void ResolveTax(MappingDraft draft, StatedSums sums, bool hasTotal)
    {
        var column = draft.Find([.. TaxFields, TaxRate]);
        var text = $"Is the tax in {column} on top of the prices, or within them?";
        if (column is not null && draft.Decide(Tax, sums.AddsTax ? "added" : null, text, Taxes, Matters) is { } basis)
        {
            SetTax(draft, isIncluded: basis == Included);
        }

        bool Matters() => column.HasAmounts && !hasTotal && !StatesTaxBasis(draft);
    }

    private static bool StatesTaxBasis(MappingDraft draft) => draft[TaxesIncluded]?.Words is { Count: > 0 } words
        && words.Select(new FieldWords(draft.Mapping, TaxesIncluded).Translate).All(one => one is "yes" or "no");

    // Without prices of lines, there is nothing to take a percentage of.
    private static bool IsRate(MappingDraft draft, SampledColumn column, decimal whole) =>
        column.Numbers.All(one => Math.Abs(one ?? 0) <= whole)
        && (Amounts.GetAmount(draft).Scope is "unit" or "line" || draft.HasPackedPrices || !draft.HasProducts);

    private static void SetDiscount(MappingDraft draft, SampledColumn column, string meaning)
    {
        Array.ForEach(DiscountFields, target => draft.Set(target));
        if (meaning == Included)
        {
            draft.Ignore(draft.IncludedDiscount = column);
            return;
        }

        var amountField = meaning == "line-amount" && draft.HasRowPerLine ? LineDiscount : Discount;
        draft.Set(meaning is "share" or "percent" ? Targets.DiscountPercent : amountField, column);
        if (meaning == "share" && !column.Words.Any(word => word.EndsWith('%')))
        {
            draft.Scale(Targets.DiscountPercent, 100);
        }
    }

    // A refund negates all its amounts, so it says nothing about the sign of a discount.
    private static bool HasSurcharges(MappingDraft draft, SampledColumn column) =>
        Amounts.GetAmount(draft).Column is var amount && column.Numbers
            .Where((one, row) => one is not (null or 0) && !(amount?.Numbers[row] < 0) && draft.Units(row) > 0)
            .DistinctBy(one => one > 0).Count() > 1;
}
