using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Proposals;

/// <summary>Assigns the columns that have common names, and asks for the fields that a table still needs.</summary>
internal static class Prefill
{
    private const string Stock = "stock";
    private const string Campaign = " campaign campaignSource campaignMedium campaignTerm campaignContent url referrer";

    public static void Fill(MappingDraft draft)
    {
        FillLocations(draft);
        if (draft.Recognised is not null)
        {
            return;
        }

        if (draft.IsReturns)
        {
            draft.Fill(Targets.Time, draft.Match(Targets.Time, "refundTime").FirstOrDefault());
            draft.Fill(Targets.Quantity, draft.Match(Targets.Returned).FirstOrDefault());
            draft.Fill(Targets.Status,
                draft.Match(Targets.Status, "isRefunded").FirstOrDefault(one => !one.IsFlag && !one.IsNumber));
        }

        draft.Fill(Targets.Event,
            draft.Unused.FirstOrDefault(one => draft.Kind == RecordKind.Events && Words.HoldsEvents(one)));
        foreach (var target in GetFields(draft).Split(' '))
        {
            // A code or an address that a row lacks may be in the next column.
            var named = draft.Match(target).Where(one => target != Targets.Type || Words.HasTypes(one));
            draft.Fill(target, [.. target is Targets.Product or Targets.Name or Targets.Email ? named : named.Take(1)]);
        }

        draft.Fill(draft.IsReturns ? "refunded" : Targets.Price, draft.IsSales || !draft.Lacks(Targets.Price) ? null
            : draft.Match(Targets.Price, CommonNames.Vague).Concat(draft.Match("listPrice")).FirstOrDefault());
    }

    /// <param name="draft">The table.</param>
    /// <param name="all">All tables, because the lines of its orders or their dates may be in another.</param>
    public static void AskForGaps(MappingDraft draft, IReadOnlyList<MappingDraft> all)
    {
        if (draft.IsSales && draft.Mapping.IsCommon && (draft.Recognised is null || draft.IsSettled(Targets.Product)))
        {
            Baskets.Unpack(draft);
        }

        if (draft.Recognised is not null)
        {
            AskForLostColumns(draft);
        }
        else if (draft.Kind is RecordKind.Products or RecordKind.Customers)
        {
            AskForList(draft, all);
        }
        else if (draft.IsSales)
        {
            AskForOrders(draft,
                [.. all.Where(one => one == draft
                || (one.IsSales && !(one.HasProducts && one[Targets.Time] is not null)))]);
        }
        else
        {
            string[] needed = draft.IsReturns ? [Targets.Order]
                : draft.Kind == RecordKind.Payments ? [Targets.Payment, Targets.Time, "amount"]
                : [Targets.Time, .. draft.Lacks(Targets.Email, Targets.Visitor) ? (string[])[Targets.Customer] : [],
                Targets.Product];
            draft.Fill(Targets.Visitor, draft.Lacks(Targets.Customer, Targets.Email) ? draft["session"] : null);
            Array.ForEach(needed, target => Ask(draft, target));
        }

        if (draft[Targets.Time] is { Parts: [], IsNumber: false } day && draft.Mapping.IsCommon
            && !day.Filled.Any(one => one.Contains(':'))
            && draft.Unused.FirstOrDefault(one => one.IsClock && (one.Index == day.Index + 1 || one.Is("clock")))
            is { } clock)
        {
            draft.Set(Targets.Time, SampledColumn.Join(day, clock));
        }
    }

    private static string GetFields(MappingDraft draft) => draft.Kind switch
    {
        RecordKind.Orders when draft.IsReturns =>
            "refund order time product name quantity refunded price status currency",
        RecordKind.Orders =>
            "order time customer email phone product name quantity paymentStatus status type cancelled "
            + "refunded returned currency country coupon category brand listPrice cost affiliation" + Campaign,
        RecordKind.Products =>
            "product name price cost stock category brand active currency group kind description image "
            + "link attribute.material attribute.colour attribute.size",
        RecordKind.Customers => "customer email phone country region city gender birthday registered marketing street "
            + "postcode firstName buyerName",
        RecordKind.Events => "event time customer email visitor session product name order quantity price currency "
            + "category brand rating path" + Campaign,
        _ => "time amount customer email currency",
    };

    private static void AskForOrders(MappingDraft draft, MappingDraft[] parts)
    {
        if (parts.All(part => part.Lacks(Targets.Time)))
        {
            Ask(draft, Targets.Time);
        }

        Ask(draft, Targets.Order, "Without one, the rows of one buyer at one time are an order.",
            one => MayIdentify(one) && (!Words.AreFew(one) || one.Words.Count * 4 >= one.Values.Length));
        if (parts.All(part => !part.HasProducts))
        {
            Ask(draft, Targets.Product);
        }

        if (draft.HasProducts && draft.Mapping.Packed is null)
        {
            Ask(draft, Targets.Quantity, "Without one, each row is one piece.", one => one.HasCounts && !one.IsKnown
                && one.Numbers.Count(count => count is 1 or 2) * 2 >= one.Filled.Length);
        }

        if (parts.All(part => part.Lacks(Targets.Customer, Targets.Email)))
        {
            draft.Fill(Targets.Email, draft.Match(Targets.Email, "buyer").FirstOrDefault());
            Ask(draft, Targets.Customer, "Its values are shown wherever a customer appears.", one => one.Is("buyer"));
        }

        // Each store or till may count its receipts separately.
        if (draft[Targets.Order] is { } order && !draft.IsSettled(Targets.Order)
            && draft.Unused.FirstOrDefault(one => one.Is(Targets.Location)
            && draft.Orders.Any(rows => rows.DistinctBy(row => one.Values[row])
            .Count(row => one.Values[row] is not null) > 1)) is { } store)
        {
            var both = SampledColumn.Join(store, order);
            draft.Set(Targets.Order, draft.AskColumn(
                "column.order",
                    $"The same {order.Name} occurs with several values of {store.Name}. Which is the order number?",
                    [both, order], both));
        }
    }

    private static void AskForList(MappingDraft draft, IReadOnlyList<MappingDraft> all)
    {
        var target = draft.Kind == RecordKind.Products ? Targets.Product : Targets.Customer;
        var sales = all.FirstOrDefault(one => one.Kind is RecordKind.Orders or RecordKind.Events
            && one[target] is not null);

        // Orders refer to the column with the same name as theirs.
        if (!draft.IsSettled(target) && draft.Sample.Columns.FirstOrDefault(
            one => sales is not null && one.Keys.Intersect(sales[target]!.Keys).Any()) is { } key)
        {
            draft.Set(target, key);
        }

        draft.Fill(target, draft.Unused.FirstOrDefault(one => one.Keys.Contains("id")));
        if (draft.Lacks(Targets.Name, Targets.Email))
        {
            Ask(draft, target);
        }

        // Some systems create a customer row for each order, and identify the person in another column.
        if (sales?.Recognised is null && sales?[Targets.Customer] is { } reference && draft[Targets.Customer] is { } own
            && draft.Match("person") is [var person, ..]
            && draft.AskColumn("person", "Which column is the same for all orders of one person?", [person, own],
            person) == person)
        {
            sales.Set(Targets.CustomerKey, reference);
            sales.Set(Targets.Customer);
            draft.Set(Targets.CustomerKey, own);
            draft.Set(Targets.Customer, person);
        }

        if (draft.Kind == RecordKind.Products)
        {
            draft.Set("option.color", draft["attribute.colour"]);
            draft.Set("option.size", draft["attribute.size"]);
            draft.Fill(Stock, draft.Match(Stock, Targets.Quantity).FirstOrDefault());
            Ask(draft, Targets.Price, test: one => one.HasAmounts && !one.HasCounts && !one.IsKnown);
            Ask(draft, Stock, test: one => one.HasCounts && !one.IsKnown
                && !draft.Mapping.Fields.Keys.Any(name => name.StartsWith(Targets.StockAt, StringComparison.Ordinal)));

            // If each product has only one row, its location may be a shelf.
            draft.Fill(Targets.Location,
                draft[Stock] is not null && draft.Product?.Filled.Distinct().Count() < draft.Product?.Filled.Length
                ? draft.Match(Targets.Location).FirstOrDefault() : null);
        }
    }

    // A known export stays known without some of its columns, but what they said is not assumed.
    private static void AskForLostColumns(MappingDraft draft)
    {
        var lost = draft.IsPreset ? MappingDetector.FindMissing(draft.Recognised!, draft.Sample.Header) : [];
        draft.Notes.AddRange(lost.Select(name => $"The export lacks its column {name}."));
        foreach (var target in draft.IsPreset && draft.IsSales
            ? "order time status type event product quantity".Split(' ') : [])
        {
            if (draft.Mapping.Fields.GetValueOrDefault(target)?.Names is { } names
                && (target != Targets.Product || !draft.HasProducts)
                && draft.Mapping.Packed is null && (target == Targets.Quantity
                || lost.Intersect(names.SelectMany(name => name.Split(Columns.Join))).Any()) && draft.Lacks(target))
            {
                draft.Set(target, draft.AskColumn(MappingProposal.GetQuestionId(target),
                    $"The export lacks its column {names[0]}. Which one holds the "
                        + $"{FieldLabels.Get(target).ToLowerInvariant()}?",
                        draft.Unused.Intersect(draft.GetChoices(target))));
            }
        }
    }

    // Shopify's inventory ends with a column for each location, and Loyverse has "In stock [Leeds]".
    private static void FillLocations(MappingDraft draft)
    {
        var isShopify = draft.Recognised is { Name: "shopify-inventory", Header: null };
        foreach (var column in draft.Kind != RecordKind.Products || !draft.Lacks(Stock, Targets.Location) ? []
            : isShopify ? draft.Unused.SkipWhile(one => !one.Keys.Contains("coo")).Skip(1).ToArray()
            : [.. draft.Unused.Where(one => draft.Recognised is null
            && one.Name.Split('[', ']') is ["In stock ", [_, ..], ""])])
        {
            var store = isShopify ? column.Name : column.Name.Split('[', ']')[1];
            draft.Fill(Targets.StockAt + store, column);
            draft.Fill(Targets.Price, draft.Sample.Find($"Price [{store}]"));
            draft.SetWord(isShopify ? Targets.StockAt + store : Targets.Price, isShopify ? "not stocked" : "variable",
                "");
        }
    }

    // A field is not asked for if no column could hold it, and the only column of dates is the date.
    private static void Ask(MappingDraft draft, string target, string hint = "", Func<SampledColumn, bool>? test = null)
    {
        var isTime = target == Targets.Time;
        var columns = draft.Unused.Intersect(draft.GetChoices(target))
            .Where(test ?? (one => isTime || Targets.IsAmount(target) || MayIdentify(one))).ToArray();
        var likely = Array.FindAll(columns, one => isTime ? one.Mostly(value => value.Length > 8
            && DateFormat.IsDate(value)) || one.IsDate : target == Targets.Customer && one.Is("buyer"));
        (string, string)[] wide = target == Targets.Product && Baskets.FindProductColumns(draft) is [_, ..] counts
            ? [(Baskets.EachColumn,
            $"Each product has a column with its quantity: {string.Join(", ", counts.Select(one => one.Name))}")] : [];
        draft.Fill(target, isTime && likely is [var only] ? only : null);
        if (draft.Lacks(target) && (columns is not [] || isTime))
        {
            draft.Set(target, draft.Sample.Find(draft.Ask(
                MappingProposal.GetQuestionId(target),
                $"Which column holds the {FieldLabels.Get(target).ToLowerInvariant()}? {hint}".TrimEnd(),
                likely.FirstOrDefault()?.Name, [.. wide, .. MappingDraft.ToChoices(likely.Union(columns))])));
        }
    }

    private static bool MayIdentify(SampledColumn column) => (column.IsLabel || !column.IsKnown)
        && (column.IsNumber ? column.Numbers.All(one => one is null || one % 1 == 0)
        : !(column.IsDate || column.IsClock || column.IsFlag));
}
