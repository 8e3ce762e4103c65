using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Inference;

/// <summary>Prefills the quantity, the amount and what the amount is for, and applies the answers about them.</summary>
internal static class AmountInference
{
    public const string AmountQuestion = "amount";
    public const string ScopeQuestion = "amountPer";

    private const string Total = "total";
    private const string Unit = "unit";
    private const string Line = "line";
    private const string Goods = "goods";
    private const string Order = "order";
    private const double MinAgreement = 0.95;
    private const double Rounding = 0.011;
    private const double Tolerance = 0.0005;
    private const int MinEvidence = 5;
    private const int MinRepeats = 3;

    private static readonly OrderedDictionary<string, string> _fields = new()
    {
        [Unit] = Targets.Price, [Line] = Targets.LinePrice, [Goods] = "subtotal", [Order] = Total,
    };

    public static (string, string)[] Scopes { get; } =
    [
        (Unit, "One unit"), (Line, "All units in the row"), (Goods, "The order's goods"),
        (Order, "The whole order, with shipping and tax"),
    ];

    /// <summary>Returns the column that gives the value of the goods, and what it is for.</summary>
    public static (SampledColumn? Column, string Scope) GetAmount(MappingDraft draft) =>
        _fields.Select(one => (Column: draft[one.Value], one.Key))
            .FirstOrDefault(one => one.Column is not null, (null, Unit));

    /// <summary>Finds the total and discount of orders whose lines are in another of the parts.</summary>
    public static void FindOrderAmounts(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        draft.Fill(Total, draft[Targets.Time] is null ? null : draft.Find(Total));
        if (!parts.Any(part => part != draft && DiscountInference.FindColumn(part) is not null))
        {
            DiscountInference.Resolve(draft);
        }
    }

    /// <summary>Decides what the amount is for, and whether it includes the discount.</summary>
    public static void ResolvePrices(MappingDraft draft)
    {
        var hasLines = draft[Total] is null || draft.Product is not null;
        if (hasLines && !draft.IsFixed)
        {
            CheckScope(draft);
        }

        if (hasLines && (draft.IsFixed || !UseLineTotal(draft)))
        {
            DiscountInference.Resolve(draft);
        }
    }

    /// <summary>Adds the shipping charge, unless a total checks it or line totals may include it.</summary>
    public static void AddShipping(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        var isOnlyAmount = parts.Count == 1 && GetAmount(draft).Scope == Order;
        if (draft[Targets.LinePrice] is null && (isOnlyAmount || parts.All(part => part[Total] is null))
            && draft[OptionalFields.Shipping] is { } charge
            && charge.Numbers.Count(one => one >= 0) == charge.Filled.Length)
        {
            draft.Move(OptionalFields.Shipping, "shipping");
        }
    }

    public static bool VariesWithinOrders(MappingDraft draft, SampledColumn column) => GetOrders(draft, column)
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

    /// <summary>Returns whether the user has chosen the amount. A saved mapping may lack that column.</summary>
    public static bool IsAmountAnswered(MappingDraft draft) => draft.FindAnswer(AmountQuestion) is { } answer
        && (!draft.IsFixed || draft.Sample.Columns.Any(column => column.Name == answer));

    // The rows of each order that has several, without its later negative rows, which are refunds.
    private static IEnumerable<int[]> GetOrders(MappingDraft draft, SampledColumn amount) =>
        from rows in draft.Sample.GroupRows(draft[Targets.Order])
        let times = rows.Where(row => amount.Numbers[row] > 0).Select(row => draft[Targets.Time]?.Values[row]).ToArray()
        select Array.FindAll(rows, row => amount.Numbers[row] is not < 0 || times is []
            || times.Contains(draft[Targets.Time]?.Values[row]));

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
        var count = draft.Find(Targets.Quantity, isLoose: true)
            ?? (draft.Lacks(Targets.Price) ? unknown : totals.Union(unknown))
                .Where(one => one.MayBeCount).MinBy(one => one.Numbers.Average());
        if (draft.Lacks(Targets.Quantity) && count is not null && draft.Mapping.Packed?.Line is null)
        {
            draft.AskColumn(Targets.Quantity, count, hint: "Without one, each row is one piece.");
        }

        totals = [.. totals.Intersect(draft.Unused)];
        if (IsAmountAnswered(draft) || GetAmount(draft).Column is not null)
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
            AskForAmount(draft, totals.FirstOrDefault() ?? draft.Find(Targets.Price, isLoose: true)
                ?? draft.Find(Targets.LinePrice, isLoose: true)
                ?? unknown.Intersect(draft.Unused).OrderBy(one => one.IsInteger).FirstOrDefault());
        }
        else
        {
            draft.Notes.Add(hasPriceList ? "The lines have no prices, so they take those of the products."
                : "The lines have no prices. If a file of products has them, import both together.");
        }
    }

    public static void AskForAmount(MappingDraft draft, SampledColumn? suggested)
    {
        var isAnswered = IsAmountAnswered(draft);
        var columns = (isAnswered ? draft.Sample.Columns : draft.Unused.Append(draft[Targets.Price]))
            .OfType<SampledColumn>()
            .Where(one => one.IsNumber && (isAnswered || one.Suits(Targets.Price) || one == suggested))
            .OrderBy(one => one != suggested).ToArray();
        var answer = draft.Ask(AmountQuestion, "Which column says what the customer paid for the goods?",
            suggested?.Name,
            [.. columns.Select(one => (one.Name, MappingDraft.Describe(one))),
                (MappingProposal.NoColumn, "None of them")]);
        var column = Array.Find(columns, one => one.Name == answer);
        var isPrice = column is not null && (column == draft[Targets.Price] || IsUnitPrice(draft, column));
        foreach (var target in (string[])[Targets.Price, Targets.LinePrice, "listPrice"])
        {
            draft.Set(target, null);
        }

        if (column is null)
        {
            return;
        }

        var isWhole = IsOrderTotal(draft, column)
            || (draft.Product is null && draft[Targets.Order] is not null && !VariesWithinOrders(draft, column));
        var named = isPrice && draft.Mapping.Packed is null ? Unit : isWhole ? Order : Line;
        var isClear = isPrice || draft[Targets.Quantity] is null || FieldNames.Rank(column, Targets.LinePrice) >= 0;
        if (isAnswered && isClear && draft.FindAnswer(ScopeQuestion) is null)
        {
            SetAmount(draft, column, named);
            return;
        }

        // Many exports call the amount of a line its price, so that word alone suggests nothing.
        var isDoubtful = !isClear || (named == Unit && FieldNames.Rank(column, Targets.Price) is null
            && draft[Targets.Quantity]?.Numbers.Max() > 1);
        var likely = named == Order ? (column.Terms.Contains("subtotal") ? Goods : Order)
            : FindScope(draft, column, 1) ?? (isDoubtful ? null : named);
        draft.Settle(SetAmount(draft, column, AskForScope(draft, column, likely)));
    }

    private static bool IsUnitPrice(MappingDraft draft, SampledColumn column) =>
        draft.Find(Targets.Price, isLoose: true) == column || (draft[Targets.Quantity] is { } quantity
            && draft.Sample.Columns.Except([column, quantity])
                .Any(total => total.IsNumber && Agrees(total, row => column.Numbers[row] * quantity.Numbers[row])));

    private static string AskForScope(MappingDraft draft, SampledColumn column, string? suggested) =>
        draft.Ask(ScopeQuestion, $"What is the amount in {column.Name} for?", suggested, Scopes) ?? Line;

    // Returns the field. An order's amount that its rows repeat counts once, even if it was given as that of a line.
    private static string SetAmount(MappingDraft draft, SampledColumn column, string scope)
    {
        var field = _fields[scope];
        if (scope == Line && IsRepeated(draft, column))
        {
            field = Total;
            draft.Notes.Add($"{column.Name} is the amount of the whole order, so it counts once.");
        }

        foreach (var other in draft.GetFields(column).Where(ColumnRoles.IsAmount).Append("subtotal"))
        {
            draft.Replace(other, null);
        }

        draft.Replace(field, column);
        return field;
    }

    // Some marketplaces report what was paid after refunds, which must not be taken off again.
    public static void CheckRefunds(MappingDraft draft)
    {
        if (draft["refunded"] is { } refunded && (draft[Targets.LinePrice] ?? draft[Total]) is { } paid
            && !draft.IsAnswered("refunded") && draft.Unused.Any(before => Agrees(
                before, row => paid.Numbers[row] + refunded.Numbers[row], row => refunded.Numbers[row] > 0)))
        {
            draft.Set("refunded", null);
            draft.Notes.Add($"{refunded.Name} is already taken off {paid.Name}.");
        }
    }

    private static bool IsOrderTotal(MappingDraft draft, SampledColumn column) => !VariesWithinOrders(draft, column)
        && (draft.Mapping.Packed is not null || (GetBaskets(draft, column).Any() && !HasFlatPrices(draft, column)));

    // The lines of an order are also equal in a shop with flat prices. A product then costs the same in any order.
    private static bool HasFlatPrices(MappingDraft draft, SampledColumn amount)
    {
        var sizes = GetOrders(draft, amount).SelectMany(rows => rows, (rows, row) => (row, rows.Length)).ToDictionary();
        var products = draft.Sample.GroupRows(draft.Product);
        return products.Any(rows => rows.DistinctBy(row => sizes.GetValueOrDefault(row, 1)).Count() > 1)
            && products.All(rows => rows.All(row => IsNear(GetUnitPrice(row), GetUnitPrice(rows[0]))));

        double? GetUnitPrice(int row) => amount.Numbers[row] / GetQuantity(draft, row);
    }

    private static IEnumerable<int[]> GetBaskets(MappingDraft draft, SampledColumn amount) =>
        GetOrders(draft, amount).Where(rows => rows.DistinctBy(row => draft.Product?.Values[row]).Count() > 1);

    // The lines of a few orders can cost the same by chance, but then each product has a price of its own.
    private static bool IsRepeated(MappingDraft draft, SampledColumn column) => IsOrderTotal(draft, column)
        && (draft.Mapping.Packed is not null
            || (GetBaskets(draft, column).DistinctBy(rows => column.Numbers[rows[0]]).Count() >= MinRepeats
                && draft.Sample.GroupRows(draft.Product).Any(rows => rows.GroupBy(row => GetQuantity(draft, row))
                    .Any(same => same.DistinctBy(row => column.Numbers[row]).Count() > 1))));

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

        if (draft[Total] is null || draft[Targets.Quantity] is not null)
        {
            draft.SetAlways(Targets.Product, OrderEvents.UnnamedGoods);
        }
    }

    private static string? FindScope(MappingDraft draft, SampledColumn column, int evidence) =>
        IsSteadier(draft, row => column.Numbers[row], row => column.Numbers[row] / GetQuantity(draft, row), evidence)
            switch { true => Unit, false => Line, null => null };

    // If the values contradict the name, the user decides.
    private static void CheckScope(MappingDraft draft)
    {
        var (amount, scope) = GetAmount(draft);
        if (amount is not null && scope is Goods or Order && !draft.IsAnswered(_fields[scope])
            && draft.FindAnswer(ScopeQuestion) is not null)
        {
            draft.Settle(SetAmount(draft, amount, AskForScope(draft, amount, scope)));
            return;
        }

        var other = scope == Unit ? Line : Unit;
        if (amount is not { } column || scope is not (Unit or Line) || draft.IsAnswered(_fields[scope])
            || !draft.Lacks(_fields[other]))
        {
            return;
        }

        if (draft.FindAnswer(ScopeQuestion) is not null || FindScope(draft, column, MinEvidence) == other)
        {
            SetAmount(draft, column, AskForScope(draft, column, other));
        }
        else if (IsRepeated(draft, column) && !IsAmountAnswered(draft))
        {
            draft.Fill(Total, column);
            draft.Set(_fields[scope], null);
            draft.Notes.Add($"{column.Name} is the amount of the whole order, so it counts once.");
        }
        else if (FindScope(draft, column, 1) == other && !ColumnRoles.IsAnswered(draft, column))
        {
            var behaviour = other == Line ? "grows" : "does not grow";
            draft.Warn(ScopeQuestion, $"{column.Name} {behaviour} with the quantity. What is it for?", Scopes);
        }
    }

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
        if (draft.Recognised is null && !IsAmountAnswered(draft) && totals is [var best, ..]
            && !reduced.Append(Gross).Any(one => Agrees(best, one)
                || Agrees(best, row => one(row) + charges.Sum(charge => charge.Numbers[row]))))
        {
            AskForAmount(draft, best);
        }
        else if (draft.Recognised is null)
        {
            draft.Fill(Total, MappingDraft.Match(draft.Unused, Total).FirstOrDefault(one => IsOrderTotal(draft, one)));
        }

        return false;

        double? Gross(int row) => price.Numbers[row] * GetQuantity(draft, row);
        double Off(int row) => Math.Abs(discount?.Numbers[row] ?? 0);
    }
}
