using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Inference;

/// <summary>Finds quantities, prices and totals, and checks their names against the arithmetic of the rows.</summary>
internal static class AmountInference
{
    private const string Total = "total";
    private const string AmountQuestion = "amount";
    private const string PerUnitQuestion = "amountPer";
    private const double MinAgreement = 0.95;
    private const double Rounding = 0.011;
    private const double Tolerance = 0.0005;
    private const int MinEvidence = 5;
    private const int MaxCandidates = 12;

    /// <summary>Finds the total and discount of orders whose lines are in another of the parts.</summary>
    public static void FindOrderAmounts(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        draft.Fill(Total, draft[Targets.Time] is null ? null : draft.Find(Total));
        if (!parts.Any(part => part != draft && DiscountInference.FindColumn(part) is not null))
        {
            DiscountInference.Resolve(draft);
        }
    }

    /// <summary>Decides whether a line's price is for one unit, and whether it includes the discount.</summary>
    public static void ResolvePrices(MappingDraft draft)
    {
        if (draft[Total] is null || draft.Product is not null)
        {
            CheckPerUnit(draft);
            if (!UseLineTotal(draft))
            {
                DiscountInference.Resolve(draft);
            }
        }
    }

    /// <summary>Adds the shipping charge to orders without a total, unless line totals may include it.</summary>
    public static void AddShipping(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        if (draft[Targets.LinePrice] is null && parts.All(part => part[Total] is null)
            && draft[OptionalFields.Shipping] is { } charge
            && charge.Numbers.Count(one => one >= 0) == charge.Filled.Length)
        {
            draft.Move(OptionalFields.Shipping, "shipping");
        }
    }

    public static bool VariesWithinOrders(MappingDraft draft, SampledColumn column) => draft.Sample
        .GroupRows(draft[Targets.Order])
        .Any(rows => rows.Select(row => column.Numbers[row]).OfType<double>().Distinct().Count() > 1);

    public static double? GetQuantity(MappingDraft draft, int row) =>
        draft[Targets.Quantity] is { } quantity ? quantity.Numbers[row] : 1;

    /// <summary>
    /// Returns whether one formula, rather than another, gives each product a steady price; null if that is unclear.
    /// </summary>
    public static bool? IsSteadier(
        MappingDraft draft, Func<int, double?> one, Func<int, double?> other, int minEvidence = MinEvidence)
    {
        // Only pairs of rows in which the formulas change differently can tell them apart.
        var changes = draft.Sample.GroupRows(draft.Product).SelectMany(rows => rows.Zip(rows.Skip(1)))
            .Select(pair => (One: one(pair.First) / one(pair.Second), Other: other(pair.First) / other(pair.Second)))
            .Where(change => double.IsNormal(change.One / change.Other ?? 0) && !IsSteady(change.One / change.Other))
            .ToArray();
        var needed = Math.Max(minEvidence, (changes.Length / 2) + 1);
        return changes.Count(change => IsSteady(change.One)) >= needed ? true
            : changes.Count(change => IsSteady(change.Other)) >= needed ? false : null;

        static bool IsSteady(double? ratio) => ratio is > 0.998 and < 1.002;
    }

    public static bool IsAmountAnswered(MappingDraft draft) => draft.FindAnswer(AmountQuestion) is not null;

    private static bool IsNear(double? one, double? other) =>
        one is { } a && other is { } b
        && Math.Abs(Math.Abs(a) - Math.Abs(b)) <= Rounding + (Math.Abs(a) * Tolerance);

    private static bool Agrees(SampledColumn column, Func<int, double?> formula, Func<int, bool>? isRelevant = null)
    {
        var rows = column.Numbers.Index()
            .Where(row => row.Item is not null && formula(row.Index) is not null
                && isRelevant?.Invoke(row.Index) != false)
            .ToArray();
        return rows.Length > 0 && rows.Count(row => IsNear(row.Item, formula(row.Index))) >= rows.Length * MinAgreement;
    }

    public static void FindAmounts(MappingDraft draft, bool hasPriceList)
    {
        var totals = MappingDraft.Match(draft.Unused, Targets.LinePrice).Union(MappingDraft.Match(draft.Unused, Total))
            .Where(column => column.Filled.Length > 0).ToArray();
        var unknown = draft.Unused.Except(totals).Where(column => column.IsNumber && (column.Key == "count"
            || !column.Terms.Overlaps(["id", "discount", "other", "entity", "tax", "shipping", "rating"]))).ToArray();
        var numbers = totals.Union(unknown).Take(MaxCandidates).ToArray();
        var (count, price) = (
            from pieces in draft[Targets.Quantity] is { } known ? [known] :
                numbers.Where(one => one.IsInteger && one.Numbers.Sum() >= one.Filled.Length)
            from each in draft[Targets.Price] is { } known ? [known] : numbers
            where each != pieces && numbers.Except([each, pieces])
                .Any(total => Agrees(total, row => pieces.Numbers[row] * each.Numbers[row]))
            orderby pieces.Numbers.Average()
            select (pieces, each)).FirstOrDefault();
        count ??= draft.Find(Targets.Quantity, isLoose: true) ?? (draft.Lacks(Targets.Price) ? unknown : numbers)
            .Where(one => one.MayBeCount).MinBy(one => one.Numbers.Average());
        if (draft.Lacks(Targets.Quantity) && count is not null)
        {
            draft.AskColumn(Targets.Quantity, count, hint: "Without one, each row is one piece.");
        }

        totals = [.. totals.Intersect(draft.Unused)];
        if (IsAmountAnswered(draft))
        {
            draft.Set(Targets.LinePrice, null);
            draft.Set("listPrice", null);
            AskForAmount(draft, null, draft[Targets.Price] ?? price ?? draft.Find(Targets.Price, isLoose: true));
            return;
        }

        if ((draft[Targets.Price] ?? draft[Targets.LinePrice] ?? draft[Total]) is not null)
        {
            return;
        }

        if (totals.Length > 0 && totals.All(other => Agrees(other, row => totals[0].Numbers[row])))
        {
            draft.Set(IsOrderTotal(draft, totals[0]) ? Total : Targets.LinePrice, totals[0]);
            if (draft[Total] is not null && !hasPriceList && draft.Lacks(Targets.Price)
                && unknown.Intersect(draft.Unused)
                    .FirstOrDefault(one => one.IsUnknown && VariesWithinOrders(draft, one)) is { } likely)
            {
                draft.AskColumn(Targets.Price, likely, hint: "Without one, only the order's total is known.");
            }
        }
        else if (totals.Length == 0 && draft["listPrice"] is not null)
        {
            draft.Move("listPrice", Targets.Price);
        }
        else if (totals.Length > 0 || draft.Product is null || (!hasPriceList && unknown.Intersect(draft.Unused).Any()))
        {
            price ??= draft.Find(Targets.Price, isLoose: true);
            AskForAmount(draft, totals.FirstOrDefault() ?? price ?? draft.Find(Targets.LinePrice, isLoose: true)
                ?? unknown.Intersect(draft.Unused).OrderBy(one => one.IsInteger).FirstOrDefault(), price);
        }
        else
        {
            draft.Notes.Add(hasPriceList ? "The lines have no prices, so they take those of the products."
                : "The lines have no prices. If a file of products has them, import both together.");
        }
    }

    private static void AskForAmount(MappingDraft draft, SampledColumn? suggested, SampledColumn? price)
    {
        var columns = draft.Unused.Append(draft[Targets.Price]).OfType<SampledColumn>()
            .Where(one => one.IsNumber && (one.Suits(Targets.Price) || one == suggested || IsAmountAnswered(draft)))
            .OrderBy(one => one != suggested).ToArray();
        var answer = draft.Ask(AmountQuestion, "Which column says what the customer paid for the goods?",
            suggested?.Name,
            [.. columns.Select(one => (one.Name, MappingDraft.Describe(one))),
                (MappingProposal.NoColumn, "None of them")]);
        if (Array.Find(columns, one => one.Name == answer) is not { } column)
        {
            draft.Set(Targets.Price, null);
            return;
        }

        var isPerUnit = column == price || (FieldNames.Rank(column, Targets.LinePrice) is null
            && draft[Targets.Quantity] is not null && AskIsPerUnit(draft, column));
        draft.Set(Targets.Price, null);
        draft.Set(isPerUnit ? Targets.Price : IsOrderTotal(draft, column) ? Total : Targets.LinePrice, column);
    }

    // Some marketplaces report what was paid after refunds, which must not be taken off again.
    public static void CheckRefunds(MappingDraft draft)
    {
        if (draft["refunded"] is { } refunded && (draft[Targets.LinePrice] ?? draft[Total]) is { } paid
            && !draft.IsAnswered("refunded") && draft.Unused.Any(before => Agrees(
                before, row => paid.Numbers[row] + refunded.Numbers[row], row => refunded.Numbers[row] > 0)))
        {
            draft.Set("refunded", null);
            draft.Explained.Add(refunded);
            draft.Notes.Add($"{refunded.Name} is already taken off {paid.Name}.");
        }
    }

    private static bool IsOrderTotal(MappingDraft draft, SampledColumn column) =>
        !VariesWithinOrders(draft, column) && draft.Sample.GroupRows(draft[Targets.Order])
            .Any(rows => rows.DistinctBy(row => draft.Product?.Values[row]).Count() > 1);

    // An order's total counts once, but the amounts of its lines add up.
    public static void ResolveWithoutProducts(MappingDraft draft)
    {
        if (draft.Product is not null)
        {
            return;
        }

        if (draft[Targets.Order] is not null && draft[Targets.Price] is null && draft.Lacks(Total)
            && draft[Targets.LinePrice] is { } amount && !VariesWithinOrders(draft, amount))
        {
            draft.Move(Targets.LinePrice, Total);
        }

        if (draft[Total] is null)
        {
            draft.SetAlways(Targets.Product, OrderEvents.UnnamedGoods);
        }
    }

    public static bool? IsPerUnit(MappingDraft draft, SampledColumn column, int evidence = MinEvidence) =>
        IsSteadier(draft, row => column.Numbers[row], row => column.Numbers[row] / GetQuantity(draft, row), evidence);

    private static void CheckPerUnit(MappingDraft draft)
    {
        var (from, to) = draft.Lacks(Targets.Price)
            ? (Targets.LinePrice, Targets.Price) : (Targets.Price, Targets.LinePrice);
        // If the values contradict the name, the user decides.
        if (draft[from] is { } column && draft.Lacks(to) && !draft.IsAnswered(from)
            && (draft.FindAnswer(PerUnitQuestion) is not null || IsPerUnit(draft, column) == (to == Targets.Price)))
        {
            draft.Move(from, AskIsPerUnit(draft, column) ? Targets.Price : Targets.LinePrice);
        }
    }

    private static bool AskIsPerUnit(MappingDraft draft, SampledColumn column) => draft.Ask(
        PerUnitQuestion, $"Is {column.Name} the price of one piece, or of all pieces in the row?",
        IsPerUnit(draft, column) switch { true => "unit", false => "line", null => null },
        ("unit", "One piece"), ("line", "All pieces in the row")) == "unit";

    // Compares the unit price with the totals. Returns whether a total that includes the discount replaces both.
    private static bool UseLineTotal(MappingDraft draft)
    {
        if (draft[Targets.Price] is not { } price || draft.IsAnswered(Targets.Price) || !draft.Lacks(Targets.LinePrice))
        {
            return false;
        }

        var totals = MappingDraft.Match(draft.Unused, Targets.LinePrice)
            .Where(column => column.Filled.Length > 0 && !IsOrderTotal(draft, column)).ToArray();
        var discount = DiscountInference.FindColumn(draft);
        Func<int, double?>[] reduced =
        [
            row => Gross(row) * (1 - Off(row)), row => Gross(row) * (1 - (Off(row) / 100)),
            row => Gross(row) - Off(row), row => Gross(row) - (Off(row) * GetQuantity(draft, row)),
        ];
        if (Array.Find(totals, total => reduced.Any(one => Agrees(total, one, row => Off(row) > 0))) is { } net
            && net.Filled.Length >= price.Filled.Length)
        {
            draft.Fill("listPrice", price);
            draft.Set(Targets.Price, null);
            draft.Set(Targets.LinePrice, net);
            DiscountInference.MarkIncluded(draft, discount!, net);
            return true;
        }

        var charges =
            draft.Sample.Columns.Where(one => one.Terms.Overlaps(["tax", "shipping"]) && one.IsNumber).ToArray();
        if (draft.Recognised is null && totals is [var best, ..] && !reduced.Append(Gross).Any(one => Agrees(best, one)
            || Agrees(best, row => one(row) + charges.Sum(charge => charge.Numbers[row]))))
        {
            AskForAmount(draft, best, price);
        }

        return false;

        double? Gross(int row) => price.Numbers[row] * GetQuantity(draft, row);
        double Off(int row) => Math.Abs(discount?.Numbers[row] ?? 0);
    }
}
