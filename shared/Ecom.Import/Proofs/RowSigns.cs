using Ecom.Import.Inference;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Tables;

namespace Ecom.Import.Proofs;

/// <summary>Finds unread columns of counts, order numbers, states, currencies and customers.</summary>
internal static class RowSigns
{
    private const int MaxWords = 30;
    private const int MaxWordLength = 40;
    private const int MinFreeLines = 5;
    private const double MinFreeShare = 0.02;

    public static void Check(ReadTable table)
    {
        var draft = table.Draft;
        var filled = draft.Sample.Columns.Where(column => table.Rows.Any(row => column.Values[row] is not null));
        foreach (var column in filled.Where(column => draft.GetFields(column) is [] or [Targets.Type]))
        {
            CheckStates(table, column);
            CheckCount(table, column);
            CheckOrderNumber(table, column);
            CheckCurrency(table, column);
        }

        var lines = table.Orders.Where(one => one.Order.HasPrices && one.Sums.CheckedOrders == 0)
            .SelectMany(one => one.Order.Sold).ToArray();
        var free = lines.Count(line => line is { Amount: 0, ColumnDiscount: 0 });
        table.Warn("free", free < Math.Max(MinFreeLines, lines.Length * MinFreeShare) ? null
            : $"{free} of {lines.Length} lines checked have the price 0 and count as sold. They may have been voided.");
        if (draft.Guess == Guess.Names && draft.Lacks(Targets.Customer, Targets.Email)
            && table.Orders.All(one => one.Order.Actor.Customer is null)
            && ColumnInference.FindCustomer(draft) is { } person && person.Allows(Targets.Customer))
        {
            table.Ask(person, "The orders have no customer.", null, Targets.Customer);
        }
    }

    /// <summary>Returns a warning about ids that join what does not belong together, or null.</summary>
    public static string? DescribeIds(ReadTable table)
    {
        var draft = table.Draft;
        var rounded = ((string[])[Targets.Order, Targets.Product, Targets.Customer]).Select(target => draft[target])
            .FirstOrDefault(column => column?.Mostly(id => id is [>= '1' and <= '9', 'E', '+', ..]) == true);
        var groups =
            table.Orders is [] ? draft.Sample.GroupRows(draft[Targets.Order]) : table.Orders.Select(one => one.Rows);
        var spread = table.Table.Has(Targets.Event) ? 0 : groups.Sum(rows => HaveOneDay(table, rows) ? 0 : rows.Length);
        return rounded is not null
                ? $"A spreadsheet has rounded the ids in {rounded.Name}, so different ones count as one. Export them "
                    + "as text, or choose another column."
            : spread * 10 > groups.Sum(rows => rows.Length)
                ? $"{spread} rows share their order number with rows of another day. Check its column."
            : null;
    }

    private static void CheckCurrency(ReadTable table, SampledColumn column)
    {
        if (!table.Draft.Lacks(Targets.Currency) || table.Table.SharedSign is not null
            || table.Orders[0].Order.Currency is not null)
        {
            return;
        }

        if (column.Distinct.All(code => code.Length == 3 && CurrencySign.IsCurrency(code)))
        {
            table.Ask(column, $"{column.Name} has currency codes, but is not read.", Targets.Currency);
        }
        else if (column.IsNumber && CurrencySign.Code($"{NumberText.FindUnit(column.Filled[0])}") is var code
            && CurrencySign.IsCurrency(code))
        {
            table.Warn("symbol", $"{column.Name} is in {code}, but the amounts are read in the shop's currency. If "
                + "that is another, set the currency of the files (--currency).");
        }
    }

    private static void CheckStates(ReadTable table, SampledColumn column)
    {
        var hasStatus = table.Table.Has(Targets.Status) || table.Table.Has(Targets.PaymentStatus);
        var words = table.Orders.Where(one => one.Order is { RefundAmount: null, Returned: [] })
            .SelectMany(one => one.Rows).Select(row => column.Values[row]).OfType<string>().ToArray();
        var hasFewWords = column.Distinct.Count <= MaxWords;
        var (word, state) = words.Where(one => hasFewWords && one.Length <= MaxWordLength).Distinct()
            .Select(one => (Word: one, State: WordInference.FindState(one)))
            .Where(one => one.State == OrderState.Refund
                || (one.State == OrderState.None && (!hasStatus || OrderState.IsFinal(one.Word))))
            .OrderBy(one => one.State != OrderState.None).FirstOrDefault();
        if (word is not null)
        {
            var evidence = $"Rows with '{word}' in {column.Name} count as ordinary sales.";
            var suggested = state == OrderState.None ? Targets.Cancelled : hasStatus ? null : ColumnRoles.Refund;
            table.Ask(column, evidence, suggested, GetStateRoles(column));
        }
        else if (WordInference.FindState(column.Name) is OrderState.None or OrderState.Refund
            && (!column.IsNumber || column.Numbers.All(one => one is null or 0 or 1))
            && words.Count(one => RecordValues.ParseFlag(one) != false) is > 0 and var marked
            && marked < table.Rows.Length)
        {
            var evidence = $"Rows with a value in {column.Name} count as ordinary sales.";
            table.Ask(column, evidence, null, GetStateRoles(column));
        }
        else if (!hasStatus && hasFewWords && column.Distinct.Count > 1 && table.Draft.Lacks(Targets.Status)
            && words.Distinct().Any(one => WordInference.FindState(one) is null) && LooksLikeStatus())
        {
            table.Ask(column, $"All rows count as sales, whatever {column.Name} says.", null, Targets.Status);
        }

        bool LooksLikeStatus() => column.Terms.Contains(Targets.Status) || DecidesOnTimes(table, column)
            || column.Distinct.Any(one => WordInference.FindState(one) == OrderState.Sale);
    }

    // A mark that neither the name nor a word of the column stands for would apply to all of its rows.
    private static string[] GetStateRoles(SampledColumn column)
    {
        var states = column.Distinct.Take(MaxWords).Append(column.Name).Select(WordInference.FindState).ToHashSet();
        (string Role, bool IsPossible)[] roles =
        [
            (Targets.Cancelled, states.Contains(OrderState.None)),
            (ColumnRoles.Refund, states.Contains(OrderState.Refund)),
            (Targets.Status, column.Allows(Targets.Status)),
        ];
        return [.. roles.Where(one => one.IsPossible).Select(one => one.Role)];
    }

    // In any language, the orders of some status have no time of payment or shipment.
    private static bool DecidesOnTimes(ReadTable table, SampledColumn column)
    {
        var byWord = table.Orders.Select(order => order.Rows[0]).GroupBy(row => column.Values[row]).ToArray();
        return column.IsUnknown && !column.IsNumber && byWord.Length * 3 <= table.Orders.Length
            && byWord.All(rows => rows.Key is not null)
            && table.Draft.Sample.Columns.Any(time =>
                byWord.Any(rows => rows.Count() > 1 && rows.All(row => time.Values[row] is null))
                && byWord.Any(rows => rows.All(row => time.Values[row] is not null)) && !time.IsNumber && time.IsTime);
    }

    private static void CheckCount(ReadTable table, SampledColumn column)
    {
        if (!table.Numbers.Contains(column) || !column.IsInteger || !table.CanHaveLines)
        {
            return;
        }

        var isNamed = column.Terms.Contains(Targets.Quantity);
        var isMostlyOne = column.Numbers.Count(one => one == 1) * 3 >= column.Filled.Length
            && column.Terms.IsSubsetOf([NameTerms.Unknown, "id", "product", "total", "amount", "order", "other"]);
        if (isNamed && column.Terms.Overlaps([ColumnRoles.Refund, Targets.Cancelled]))
        {
            table.Ask(column, $"The units in {column.Name} are not taken off.", null, Targets.Returned);
        }
        else if (table.Draft[Targets.Quantity] is null && column.Numbers.Any(one => one > 1)
            && (isNamed || (column.MayBeCount && isMostlyOne)))
        {
            var suggested = isNamed || column.Terms.Contains("product") ? Targets.Quantity : null;
            table.Ask(column, "Each row counts as one unit.", suggested, Targets.Quantity);
        }
    }

    // If each row is an order, the number may be that of the row. The order's is shared by rows of one day.
    private static void CheckOrderNumber(ReadTable table, SampledColumn column)
    {
        var (draft, rows) = (table.Draft, table.Draft.Sample.RowCount);
        var mayBeNumber = column.Terms.IsSubsetOf([NameTerms.Unknown, "id", "order", "sale", "name"])
            && column.Distinct.Count * 10 > rows && column.Filled.Length * 2 > rows
            && column.Mostly(value => value.Any(char.IsAsciiDigit) && !value.Contains(' ') && !value.Contains('@'));
        if (!mayBeNumber || table.Orders.Length < table.Rows.Length || !column.Suits(Targets.Order))
        {
            return;
        }

        var sold = table.Rows.ToHashSet();
        var groups = Array.FindAll(draft.Sample.GroupRows(column), same => same.Count(sold.Contains) > 1);
        var buyer = draft[Targets.Customer] ?? draft[Targets.Email];
        var mixed = groups.Count(
            same => !HaveOneDay(table, same) || same.DistinctBy(row => buyer?.Values[row]).Count() > 1);
        if (mixed * 5 < groups.Length && (column.Terms.Contains("order") || !HaveOneDay(table, table.Rows)))
        {
            var evidence = $"Each row counts as an order, but rows of one day and buyer share their {column.Name}.";
            table.Ask(column, evidence, column.Terms.Contains("order") ? Targets.Order : null, Targets.Order);
        }
    }

    private static bool HaveOneDay(ReadTable table, int[] rows) => rows.Length < 2 || !rows
        .Select(row => table.Draft[Targets.Time]?.Values[row]).OfType<string>().Distinct()
        .Select(text => TimeText.TryRead(text, table.Table.Dates, TimeZoneInfo.Utc, out var time) ? time.Date : default)
        .Distinct().Skip(1).Any();
}
