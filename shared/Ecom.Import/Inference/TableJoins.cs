using Ecom.Import.Mappings;

namespace Ecom.Import.Inference;

/// <summary>Finds the keys by which the tables of an import refer to each other.</summary>
internal sealed class TableJoins(IReadOnlyList<MappingDraft> drafts)
{
    private const double MinCoverage = 0.5;

    private readonly List<(MappingDraft Part, MappingDraft Orders)> _parts = [];
    private readonly HashSet<(MappingDraft, MappingDraft)> _joined = [];

    /// <summary>Returns a table and the tables that hold other parts of its orders.</summary>
    public MappingDraft[] GetParts(MappingDraft draft)
    {
        var orders = _parts.Where(one => one.Part == draft).Select(one => one.Orders).DefaultIfEmpty(draft).ToArray();
        return [.. orders.Union(_parts.Where(one => orders.Contains(one.Orders)).Select(one => one.Part))];
    }

    public bool IsJoined(MappingDraft draft) => _joined.Any(pair => pair.Item1 == draft || pair.Item2 == draft);

    /// <summary>Assigns the keys. A key also shows what a table of unknown kind holds.</summary>
    public void Find()
    {
        foreach (var (part, orders) in GetPairs(RecordKind.Orders))
        {
            var isPart = part[Targets.Time] is null || (part.Product is not null && orders.Product is null);
            var hasLines = (part.Product ?? part[Targets.Quantity]) is not null;
            if (part.Kind == RecordKind.Orders && isPart && !(hasLines && orders.Product is not null)
                && orders.Sample.Columns.Any(column => column.IsTime) && Join(part, orders, Targets.Order))
            {
                _parts.Add((part, orders));
            }
        }

        foreach (var (sales, customers) in GetPairs(RecordKind.Customers))
        {
            if (Join(sales, customers, Targets.Customer))
            {
                AskForPerson(sales, customers);
            }
        }

        foreach (var (sales, products) in GetPairs(RecordKind.Products))
        {
            Join(sales, products, Targets.Product);
        }
    }

    /// <summary>Replaces the ids of categories, brands and statuses with the names in small tables.</summary>
    public void ResolveLookups()
    {
        foreach (var (draft, lookup, target) in
            from draft in drafts.Where(one => one is { IsFixed: false, Kind: RecordKind.Products or RecordKind.Orders })
            from lookup in drafts.Where(one => one is { Kind: null or RecordKind.Other, Sample.IsComplete: true })
            from target in (string[])["category", "brand", Targets.Status]
            where NameTerms.Parse(lookup.Sample.Stem).Contains(target) && draft.Lacks(target)
            select (draft, lookup, target))
        {
            var columns = lookup.Sample.Columns;
            if (draft.Unused.FirstOrDefault(one => one.Terms.IsSupersetOf([target, "id"])) is { } reference
                && columns.FirstOrDefault(one => one.Key == reference.Key || one.Is("id")) is { IsUnique: true } key
                && columns.FirstOrDefault(one => one != key && one.Terms.Overlaps(["name", target]) && !one.IsNumber)
                    is { } name)
            {
                draft.Set(target, reference);
                var words = FieldWords.Create(draft.Mapping, target);
                draft.AddWords(target, key.Values.Zip(name.Values).Where(row => row is (not null, not null))
                    .Select(row => (row.First!, words?.Translate(row.Second!) ?? row.Second!))
                    .Where(row => target != Targets.Status || WordInference.IsStatus(row.Item2)));
                draft.Notes.Add($"The names for {reference.Name} come from {lookup.Name}.");
                lookup.Start(RecordKind.Other);
                lookup.IsLookup = true;
            }
        }
    }

    private IEnumerable<(MappingDraft From, MappingDraft To)> GetPairs(RecordKind kind) =>
        from sales in drafts
        where sales.Kind is RecordKind.Orders or RecordKind.Events
        from other in drafts.OrderBy(one => one.Kind is null)
        where !sales.IsReturns && !other.IsReturns
        where other != sales && (other.Kind ?? kind) == kind && !(sales.IsFixed && other.IsFixed)
            && !_joined.Contains((sales, other)) && !_joined.Contains((other, sales))
        select (sales, other);

    private bool Join(MappingDraft from, MappingDraft to, string target)
    {
        var known = target == Targets.Product ? from.Product : from[target];
        // A key of unknown meaning leads to products only if lines refer to a table with prices.
        var canSearch = !from.IsFixed && (to.Kind is not null || (target == Targets.Product
            && from[Targets.Quantity] is not null && MappingDraft.Match(to.Sample.Columns, Targets.Price).Length > 0));
        var references = (canSearch ? from.Unused : []).Where(column => known is null
            ? column.Terms.IsSubsetOf([NameTerms.Unknown, "id", "name", target]) && !column.Is("id")
            : FieldNames.Rank(column, target) is not null).Prepend(known).OfType<SampledColumn>();
        var (reference, key, coverage) = references
            .SelectMany(column => GetKeys(to, column, target, column == known)
                .Select(key => (column, key, Coverage: GetCoverage(column, to, key))))
            .DefaultIfEmpty().MaxBy(one => one.Coverage);
        var isNamed = known is not null && reference == known && key == to[target];
        if (coverage < MinCoverage && !isNamed)
        {
            return false;
        }

        if (to.Kind is null)
        {
            to.Start(target == Targets.Order ? RecordKind.Orders
                : target == Targets.Product ? RecordKind.Products : RecordKind.Customers);
            ColumnInference.AssignClear(to);
        }

        from.Set(target, reference);
        to.Set(target, key);
        from.Notes.Add($"{reference.Name} refers to {key.Name} in {to.Name}"
            + (coverage < 1 ? $", which has {Math.Floor(coverage * 100)}% of the values checked." : "."));
        return _joined.Add((from, to));
    }

    // Any two columns of small numbers overlap, so numbers must also have a fitting name.
    private static IEnumerable<SampledColumn> GetKeys(
        MappingDraft table, SampledColumn reference, string target, bool isKnown)
    {
        var refersToTable = (isKnown && table.Kind is not null) || (table.Sample.Stem.Length > 1
            && reference.Key
                .StartsWith(ColumnName.Normalise(table.Sample.Stem).TrimEnd('s'), StringComparison.Ordinal));
        bool IsNamedAsId(SampledColumn key) => key.Is("id") || FieldNames.Rank(key, target) is not null;
        bool HasFittingName(SampledColumn key) => key.Key == reference.Key || (refersToTable && IsNamedAsId(key));
        bool SharesTexts(SampledColumn key) =>
            !reference.IsNumber && !reference.IsTime && key.Distinct.Overlaps(reference.Distinct);
        bool MayBeKey(SampledColumn key) => !table.IsFixed && key.IsUnique && (HasFittingName(key) || SharesTexts(key));
        return table.Sample.Columns.Where(key => (isKnown && key == table[target]) || MayBeKey(key))
            .OrderBy(key => key.Key != reference.Key).ThenBy(key => key != table[target]);
    }

    // Streams the keys, since the samples of two large tables may have no row in common.
    private static double GetCoverage(SampledColumn reference, MappingDraft table, SampledColumn key)
    {
        var missing = reference.Distinct.Select(CellValues.AsCode).ToHashSet();
        var count = missing.Count;
        foreach (var value in table.Sample.ReadAll(key).TakeWhile(_ => missing.Count > 0))
        {
            missing.Remove(CellValues.AsCode(value));
        }

        return (double)(count - missing.Count) / Math.Max(1, count);
    }

    // Some systems create a customer row for each order, and identify the person in another column.
    private static void AskForPerson(MappingDraft sales, MappingDraft customers)
    {
        var key = customers[Targets.Customer];
        if (sales.IsFixed || customers.IsFixed || key is null || customers.Find(Targets.Customer) is not { } other)
        {
            return;
        }

        var answer = customers.Ask("person", "Which column is the same for all orders of one person?",
            other.Terms.Contains("unique") || other.Distinct.Count < key.Distinct.Count ? other.Name : key.Name,
            (other.Name, MappingDraft.Describe(other)), (key.Name, MappingDraft.Describe(key)));
        if (answer == other.Name)
        {
            sales.Move(Targets.Customer, Targets.CustomerKey);
            customers.Set(Targets.CustomerKey, key);
            customers.Set(Targets.Customer, other);
        }
    }
}
