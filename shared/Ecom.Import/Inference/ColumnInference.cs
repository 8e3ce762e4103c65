using Ecom.Import.Mappings;

namespace Ecom.Import.Inference;

/// <summary>Finds the columns that say who bought or did what, and when.</summary>
internal static class ColumnInference
{
    private const int MinIds = 10;

    /// <summary>Assigns the columns whose names and values leave no doubt.</summary>
    public static void AssignClear(MappingDraft draft)
    {
        draft.ApplyAnswers();
        if (draft.IsFixed || draft.IsReturns)
        {
            return;
        }

        var id = draft.Unused.FirstOrDefault(column => column.Is("id") && column.IsUnique);
        if (draft.Kind == RecordKind.Products)
        {
            draft.Fill(Targets.Name, draft.Unused.FirstOrDefault(column => column.Is("name")));
        }
        else if (draft.Kind == RecordKind.Events)
        {
            draft.Fill(Targets.Event, draft.Unused.FirstOrDefault(WordInference.HoldsEvents));
        }

        foreach (var target in NameTerms.SplitWords(GetFields(draft)))
        {
            draft.Fill(target, draft.Find(target));
        }

        if (draft.Kind == RecordKind.Products)
        {
            draft.Fill(Targets.Product, id);
            draft.Fill(Targets.Price, draft.Find("listPrice")
                ?? draft.Unused.FirstOrDefault(column => column.Is("amount") && column.IsNumber && !column.IsInteger));
            draft.Fill("stock", draft.Find(Targets.Quantity));
            if (draft.Lacks("active")
                && draft.Unused.FirstOrDefault(column => column is { Key: "discontinued", IsFlag: true }) is { } ended)
            {
                draft.Set("active", ended);
                draft.AddWords("active", ended.Distinct.Union(["0", "1", "false", "true", "no", "yes"])
                    .Select(word => (word, RecordValues.ParseFlag(word) == true ? "no" : "yes")));
            }
        }
        else if (draft is { Kind: RecordKind.Customers, Recognised: null })
        {
            draft.Fill(Targets.Customer, id);
        }
        else if (draft.Kind is RecordKind.Orders or RecordKind.Events
            && draft.Sample.Columns.Where(column => column.IsTime).ToArray() is [var only]
            && only.Terms.IsSubsetOf([NameTerms.Unknown, "date", "time"])
            && (!only.IsNumber || draft.Sample.HeaderRow == TableHeader.None))
        {
            draft.Fill(Targets.Time, only);
        }
    }

    /// <summary>Asks for the fields that a table needs, or probably has.</summary>
    /// <param name="draft">The table.</param>
    /// <param name="parts">The table and those that hold other parts of the same orders.</param>
    public static void AskForGaps(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        switch (draft.Kind)
        {
            case RecordKind.Products when draft[Targets.Product] is null:
                AskForKey(draft, Targets.Product);
                break;
            case RecordKind.Customers when (draft[Targets.Customer] ?? draft[Targets.Email]) is null:
                AskForKey(draft, Targets.Customer);
                break;
            case RecordKind.Payments:
                AskForKey(draft, Targets.Payment);
                AskForTime(draft, parts);
                draft.AskColumn("amount", draft.Find("total"), isOptional: false);
                break;
            case RecordKind.Events:
                AskForTime(draft, parts);
                AskForEvent(draft);
                break;
            case RecordKind.Orders:
                AskForTime(draft, parts);
                AskForOrder(draft, parts);
                break;
        }
    }

    // Ids in files that a preset recognises stay as they are, because earlier imports have stored them.
    private static string GetFields(MappingDraft draft) => draft.Kind switch
    {
        RecordKind.Orders when draft.Recognised is not null =>
            "currency category phone returned" + (draft.Lacks(Targets.Email) ? " customer" : "")
            + (draft.Find(Targets.Cancelled)?.IsFlag == true ? " cancelled" : ""),
        RecordKind.Orders => "order time customer email product name quantity price paymentStatus status category type "
            + "cancelled refunded returned currency country brand listPrice includedShipping includedTax affiliation "
            + "phone",
        RecordKind.Products =>
            "product name price cost stock category brand active currency attribute.colour attribute.size",
        RecordKind.Customers when draft.Recognised is null =>
            "customer email phone country region city gender birthday registered marketing",
        RecordKind.Events => "event time customer email visitor session product name order quantity price currency "
            + "category brand rating path",
        RecordKind.Payments => "time customer email currency",
        _ => "",
    };

    private static void AskForKey(MappingDraft draft, string target) => draft.AskColumn(
        target, FindIds(draft).FirstOrDefault(column => column.IsUnique) ?? draft[Targets.Name], isOptional: false);

    private static void AskForTime(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        if (parts.All(part => part[Targets.Time] is null) && (draft == parts[0] || draft.Product is null))
        {
            var suggested = MappingDraft.Match(draft.Unused, Targets.Time, isLoose: true)
                .OrderBy(column => column.IsSparse).FirstOrDefault()
                ?? draft.Unused.Where(column => column.IsTime).OrderBy(column => column.IsNumber).FirstOrDefault();
            draft.AskColumn(Targets.Time, suggested, isOptional: false,
                suggested is null ? "No column seems to. If another file has the dates, import both together." : "");
        }
    }

    private static void AskForEvent(MappingDraft draft)
    {
        if (draft.Lacks(Targets.Customer, Targets.Email))
        {
            draft.Fill(Targets.Visitor, draft["session"]);
        }

        if (draft.Lacks(Targets.Customer, Targets.Email, Targets.Visitor))
        {
            draft.AskColumn(Targets.Customer, FindPerson(draft) ?? FindIds(draft).FirstOrDefault());
        }

        if ((draft[Targets.Customer] ?? draft[Targets.Email] ?? draft[Targets.Visitor]) is null)
        {
            draft.AskColumn(Targets.Visitor, null, isOptional: false);
        }

        draft.Fill(Targets.Product, draft[Targets.Name]);
        AskIfLikely(draft, Targets.Product, draft.Find(Targets.Product, true) ?? FindIds(draft).FirstOrDefault());
        if (draft.Lacks(Targets.Price))
        {
            AskIfLikely(draft, draft.Product is null ? "total" : Targets.LinePrice, draft.Find(Targets.LinePrice),
                needsSuggestion: true);
        }

        if (draft.Lacks(Targets.Event, "rating") && draft.Unused.Any())
        {
            draft.AskColumn(Targets.Event, draft.Find(Targets.Event, isLoose: true)
                ?? draft.Unused.FirstOrDefault(column => column.Is("type")));
        }
    }

    private static void AskForOrder(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        var basket = draft.Unused.FirstOrDefault(Baskets.HasCounts);
        var number = draft.Find(Targets.Order, isLoose: true) ?? draft.Unused.FirstOrDefault(column => column.Is("id"))
            ?? FindRelated(draft, Targets.Order)
            ?? FindIds(draft).FirstOrDefault(column => HasOneTimeEach(draft, column));
        AskIfLikely(draft, Targets.Order, number == basket ? null : number,
            "Without one, the rows of one customer at one time are an order.", needsSuggestion: true);
        var person = FindPerson(draft);
        var product = basket ?? draft.Find(Targets.Product, true) ?? draft.Find(Targets.Name, true);
        if (draft[Targets.Time] is not null && parts.All(part => part.Lacks(Targets.Customer, Targets.Email)))
        {
            draft.Fill(Targets.Email, person?.Mostly(CellValues.IsEmail) == true ? person : null);
            if (draft.Lacks(Targets.Email))
            {
                AskIfLikely(draft, Targets.Customer, person, "Its values are shown wherever a customer appears.");
            }
        }

        if (parts.All(part => part.Product is null) && (parts.Count == 1 || draft[Targets.Time] is null))
        {
            AskIfLikely(draft, Targets.Product, product ?? draft["category"] ?? (draft.Lacks(Targets.Quantity) ? null
                : FindIds(draft).FirstOrDefault(column => MayBeProduct(draft, column))));
        }
    }

    private static void AskIfLikely(
        MappingDraft draft, string target, SampledColumn? suggested, string hint = "", bool needsSuggestion = false)
    {
        if (draft.Lacks(target) && (suggested is not null || (!needsSuggestion && FindIds(draft).Any())))
        {
            draft.AskColumn(target, suggested, hint: hint);
        }
    }

    private static SampledColumn? FindPerson(MappingDraft draft) => draft.Find(Targets.Customer, isLoose: true)
        ?? draft.Unused.FirstOrDefault(column => column.Mostly(CellValues.IsEmail) && !column.Terms.Contains("entity"))
        ?? draft.Unused.FirstOrDefault(column => column.Is("customer") || column.Is("customer", "name"))
        ?? draft.Unused.FirstOrDefault(column => column.Is("name") && draft.Product is not null
            && !UnreadColumns.NamesProducts(draft, column))
        ?? FindRelated(draft, Targets.Customer);

    // A column such as "Store Order No" fits no known name, but is worth a question.
    private static SampledColumn? FindRelated(MappingDraft draft, string term) => draft.Unused.FirstOrDefault(
        column => column.Terms.Contains(term) && column.Terms.Overlaps(["id", "name"])
            && !column.Terms.Overlaps(["other", "type", "status", "category"]));

    // A postcode is the same in all rows of an order, and a product is not.
    private static bool MayBeProduct(MappingDraft draft, SampledColumn column) =>
        draft.Sample.GroupRows(draft[Targets.Order]) is var orders
        && (orders is [] || orders.Any(rows => rows.DistinctBy(row => column.Values[row]).Count() > 1));

    private static bool HasOneTimeEach(MappingDraft draft, SampledColumn column) =>
        draft[Targets.Time] is not { } time || (draft.Sample.GroupRows(column) is var groups
            && groups.Count(rows => rows.DistinctBy(row => time.Values[row]).Count() > 1) * 2 <= groups.Length);

    // Columns of unknown meaning whose values could identify something.
    private static IEnumerable<SampledColumn> FindIds(MappingDraft draft) => draft.Unused
        .Where(column => column.Terms.IsSubsetOf([NameTerms.Unknown, "id", "name"]) && column.Filled.Length > 0
            && column.Distinct.Count >= Math.Min(MinIds, draft.Sample.RowCount / MinIds)
            && (column.IsInteger || !(column.IsNumber || column.IsTime || column.IsClock)))
        .OrderBy(column => !column.Terms.Contains("id"));
}
