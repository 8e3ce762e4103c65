using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Proposals;

/// <summary>Asks for the fields that a table still needs once its common names are used.</summary>
/// <param name="all">All tables, because the lines of the orders or their dates may be in another.</param>
internal sealed class MissingColumns(MappingDraft draft, IReadOnlyList<MappingDraft> all)
{
    private const string Stock = "stock";

    // A known export stays known without some of its columns, but what these said is not assumed.
    private static readonly string[] _deciding =
        [Targets.Order, Targets.Time, Targets.Status, Targets.Type, Targets.Event, Targets.Product, Targets.Quantity];

    public void Resolve()
    {
        if (draft.IsSales && draft.Mapping.IsCommon && (draft.Recognised is null || draft.IsSettled(Targets.Product)))
        {
            Baskets.Unpack(draft);
        }

        if (draft.Recognised is not null)
        {
            AskForLostColumns();
        }
        else if (draft.IsSales)
        {
            AskForOrders();
        }
        else if (draft.Kind == RecordKind.Products)
        {
            AskForProducts();
        }
        else if (draft.Kind == RecordKind.Customers)
        {
            AskForCustomers();
        }
        else
        {
            AskForEvents();
        }

        AddTimeOfDay();
    }

    private void AskForLostColumns()
    {
        var lost = draft.LostColumns;
        draft.Notes.AddRange(lost.Select(name => $"The export lacks its column {name}."));
        foreach (var target in draft is { IsPreset: true, IsSales: true, IsPacked: false } ? _deciding : [])
        {
            var names = draft.Mapping.Fields.GetValueOrDefault(target)?.Names ?? [];
            var isLost = names.SelectMany(name => name.Split(Columns.Join))
                .Any(name => target == Targets.Quantity || lost.Contains(name));
            if (isLost && draft.Lacks(target) && !(target == Targets.Product && draft.HasProducts))
            {
                var noun = FieldLabels.GetNoun(target);
                var text = $"The export lacks its column {names[0]}. Which one holds the {noun}?";
                draft.Set(target, draft.AskColumn(MappingProposal.GetQuestionId(target), text, GetUnused(target)));
            }
        }
    }

    private void AskForOrders()
    {
        // A table with both dates and goods is an export of its own, rather than a part of these orders.
        var parts = all.Where(
            one => one == draft || (one.IsSales && (!one.HasProducts || one[Targets.Time] is null))).ToArray();
        if (parts.All(part => part.Lacks(Targets.Time)))
        {
            Ask(Targets.Time);
        }

        Ask(Targets.Order, MayNumberOrders, "Without one, the rows of one buyer at one time are an order.");
        if (parts.All(part => !part.HasProducts))
        {
            Ask(Targets.Product);
        }

        if (draft.HasRowPerLine)
        {
            Ask(Targets.Quantity, MayCountUnits, "Without one, each row is one piece.");
        }

        if (parts.All(part => part.Lacks(Targets.Customer, Targets.Email)))
        {
            draft.Fill(Targets.Email, draft.MatchBest(Targets.Email, "buyer"));
            Ask(Targets.Customer, one => one.Is("buyer"), "Its values are shown wherever a customer appears.");
        }

        AskAboutStores();
    }

    // Each store or till may count its receipts separately.
    private void AskAboutStores()
    {
        if (draft[Targets.Order] is { } order && !draft.IsSettled(Targets.Order)
            && draft.Unused.FirstOrDefault(one => one.Is(Targets.Location) && SplitsOrders(one)) is { } store)
        {
            var both = SampledColumn.Join(store, order);
            var text = $"The same {order.Name} occurs with several values of {store.Name}. Which is the order number?";
            draft.Set(Targets.Order, draft.AskColumn("column.order", text, [both, order], suggested: both));
        }

        bool SplitsOrders(SampledColumn column) =>
            draft.Orders.Any(rows => rows.Select(row => column.Values[row]).OfType<string>().Distinct().Count() > 1);
    }

    private void AskForProducts()
    {
        AskForId(Targets.Product);
        draft.Set("option.color", draft["attribute.colour"]);
        draft.Set("option.size", draft["attribute.size"]);
        draft.Fill(Stock, draft.MatchBest(Stock, Targets.Quantity));
        Ask(Targets.Price, one => one.HasAmounts && !one.HasCounts && !one.IsKnown);
        if (!draft.Mapping.Fields.Keys.Any(name => name.StartsWith(Targets.StockAt, StringComparison.Ordinal)))
        {
            Ask(Stock, one => one.HasCounts && !one.IsKnown);
        }

        // If each product has only one row, its location may be a shelf.
        if (draft[Stock] is not null && draft.Product?.Filled is { } ids && ids.Distinct().Count() < ids.Length)
        {
            draft.Fill(Targets.Location, draft.MatchBest(Targets.Location));
        }
    }

    private void AskForCustomers()
    {
        AskForId(Targets.Customer);

        // Some systems create a customer row for each order, and identify the person in another column.
        const string Text = "Which column is the same for all orders of one person?";
        if (FindSales(Targets.Customer) is { Recognised: null } sales && draft[Targets.Customer] is { } own
            && draft.MatchBest("person") is { } person
            && draft.AskColumn("person", Text, [person, own], suggested: person) == person)
        {
            sales.Set(Targets.CustomerKey, sales[Targets.Customer]);
            sales.Set(Targets.Customer);
            draft.Set(Targets.CustomerKey, own);
            draft.Set(Targets.Customer, person);
        }
    }

    // Orders refer to the column with the same name as theirs.
    private void AskForId(string target)
    {
        var names = FindSales(target)?[target]!.Keys ?? [];
        var key = Array.Find(draft.Sample.Columns, one => one.Keys.Any(names.Contains));
        if (!draft.IsSettled(target) && key is not null)
        {
            draft.Set(target, key);
        }

        draft.Fill(target, draft.Unused.FirstOrDefault(one => one.Keys.Contains("id")));
        if (draft.Lacks(Targets.Name, Targets.Email))
        {
            Ask(target);
        }
    }

    // For returns, payments and behaviour.
    private void AskForEvents()
    {
        string[] needed = draft.IsReturns ? [Targets.Order]
            : draft.Kind == RecordKind.Payments ? [Targets.Payment, Targets.Time, "amount"]
            : draft.Lacks(Targets.Email, Targets.Visitor) ? [Targets.Time, Targets.Customer, Targets.Product]
            : [Targets.Time, Targets.Product];
        draft.Fill(Targets.Visitor, draft.Lacks(Targets.Customer, Targets.Email) ? draft["session"] : null);
        Array.ForEach(needed, target => Ask(target));
    }

    private void AddTimeOfDay()
    {
        if (draft.Mapping.IsCommon && draft[Targets.Time] is { Parts: [], IsNumber: false } day
            && !day.Filled.Any(one => one.Contains(':')) && FindClock(day) is { } clock)
        {
            draft.Set(Targets.Time, SampledColumn.Join(day, clock));
        }
    }

    private SampledColumn? FindClock(SampledColumn day) =>
        draft.Unused.FirstOrDefault(one => one.IsClock && (one.Index == day.Index + 1 || one.Is("clock")));

    // A field is not asked for if no column could hold it, and the only column of dates is the date.
    private void Ask(string target, Func<SampledColumn, bool>? mayHold = null, string hint = "")
    {
        var isTime = target == Targets.Time;
        mayHold ??= one => isTime || Targets.IsAmount(target) || MayIdentify(one);
        var columns = GetUnused(target).Where(mayHold).ToArray();
        var likely = Array.FindAll(columns, isTime ? HasDates : one => target == Targets.Customer && one.Is("buyer"));
        draft.Fill(target, isTime && likely is [var only] ? only : null);
        if (!draft.Lacks(target) || (columns is [] && !isTime))
        {
            return;
        }

        var choices = MappingDraft.ToChoices(likely.Union(columns));
        if (target == Targets.Product && Baskets.FindProductColumns(draft) is [_, ..] counts)
        {
            var names = string.Join(", ", counts.Select(one => one.Name));
            choices = [(Baskets.EachColumn, $"Each product has a column with its quantity: {names}"), .. choices];
        }

        var text = $"Which column holds the {FieldLabels.GetNoun(target)}? {hint}".TrimEnd();
        var id = MappingProposal.GetQuestionId(target);
        draft.Set(target, draft.Sample.Find(draft.Questions.Ask(id, text, choices, likely.FirstOrDefault()?.Name)));
    }

    private IEnumerable<SampledColumn> GetUnused(string target) => draft.Unused.Intersect(draft.GetChoices(target));

    private MappingDraft? FindSales(string target) =>
        all.FirstOrDefault(one => one.Kind is RecordKind.Orders or RecordKind.Events && one[target] is not null);

    private static bool HasDates(SampledColumn column) =>
        column.IsDate || column.Mostly(value => value.Length > 8 && DateFormat.IsDate(value));

    private static bool MayIdentify(SampledColumn column) => (column.IsLabel || !column.IsKnown) && (column.IsNumber
        ? column.Numbers.All(one => one is null || one % 1 == 0)
        : !(column.IsDate || column.IsClock || column.IsFlag));

    private static bool MayNumberOrders(SampledColumn column) =>
        MayIdentify(column) && (!Words.AreFew(column) || column.Words.Count * 4 >= column.Values.Length);

    private static bool MayCountUnits(SampledColumn column) => column.HasCounts && !column.IsKnown
        && column.Numbers.Count(count => count is 1 or 2) * 2 >= column.Filled.Length;
}
