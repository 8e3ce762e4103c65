using System.Globalization;
using Ecom.Import.Inference;
using Ecom.Import.Mappings;

namespace Ecom.Import.Proofs;

/// <summary>Explains each unread column of money by the figures that were read, and asks about the others.</summary>
/// <param name="table">The table.</param>
/// <param name="hasConfirmedTotal">Whether the orders add up to a total that is read.</param>
internal sealed class SumProof(ReadTable table, bool hasConfirmedTotal)
{
    private const int MaxColumns = 16;
    private const int MaxGuesses = 4;
    private const string IncludedTax = "included tax";

    private static readonly string[] _amountTerms =
        NameTerms.SplitWords("price amount total subtotal gross net paid sale");

    private readonly Series _net = table.GetSeries("goods", one => (double)one.Order.Goods);
    private readonly Series _gross = table.GetSeries("goods before discounts", one => (double)one.Sums.Goods);
    private readonly Series _total = table.GetSeries("the total", one => (double)one.Sums.Total);
    private readonly bool _hasPrices = table.Orders.Any(one => one.Order.HasPrices || one.Order.Subtotal is not null);

    private readonly Series[] _parts = Array.FindAll(
        [
            GetPart(table, Targets.Discount, [], one => one.Sums.Discounts),
            GetPart(table, ColumnRoles.Shipping, [1], one => one.Sums.Shipping),
            GetPart(table, ColumnRoles.Tax, [1], one => one.Sums.Tax),
            GetPart(table, IncludedTax, [1, -1], one => one.Sums.IncludedTax),
            GetPart(table, "fees", [1], one => one.Sums.Fees),
            GetPart(table, ColumnRoles.Refunded, [-1], one =>
                one.Order.RefundAmount ?? one.Order.Returned.Sum(line => line.Amount)),
        ],
        part => part.Sum > 0);

    public void Check()
    {
        var unread = table.Numbers.Where(IsUnread).Select(table.GetSeries).Where(IsMoney)
            .OrderBy(one => one.Column!.IsUnknown).ToArray();
        CheckPerUnit([.. unread.Take(MaxColumns)]);
        if (table.IsContradicted)
        {
            return;
        }

        var open = unread.Where(one => !Explain(one)).Take(MaxColumns).ToList();
        var targets = open.Where(IsLarge).OrderByDescending(one => one.Sum).Prepend(_total).ToArray();
        foreach (var target in hasConfirmedTotal ? [] : targets.Where(one => one == _total || open.Contains(one)))
        {
            var sum = SumSearch.Find(target, [_net, _gross], [.. _parts, .. open]);
            if (sum.IsUsual && sum.Terms.Any(term => term.Series.Column is not null))
            {
                AskAboutTerms(sum);
                open.RemoveAll(one => one == target || sum.Terms.Any(term => term.Series == one));
            }
        }

        foreach (var (series, (evidence, role)) in open.Where(one => !IsSettled(one.Column!))
            .Select(one => (one, Doubt: FindDoubt(one))).Where(one => one.Doubt.Evidence is not null)
            .OrderBy(one => one.Doubt.Role is null).Take(MaxGuesses))
        {
            table.AskNumbers(series.Column!, evidence!, role);
        }
    }

    private static Series GetPart(ReadTable table, string name, int[] signs, Func<ReadOrder, decimal> read) =>
        table.GetSeries(name, order => (double)read(order)) with { Signs = signs };

    // What the shop pays or earns is no part of a sale.
    private static bool IsShopsOwn(SampledColumn column) => AmountSigns.FindPart(column) is { } part
        ? part is ColumnRoles.Tax or ColumnRoles.Shipping && column.Numbers.Sum() < 0
        : column.Terms.Overlaps(["cost", "fee", "other", "list"]);

    private bool IsLarge(Series series) =>
        series.Sum * 2 > _net.Sum && series.Values.Count(value => value > 0) * 2 > series.Values.Length;

    private bool IsSettled(SampledColumn column) =>
        table.IsAnswered(column) || table.Draft.Explained.Contains(column) || IsShopsOwn(column);

    // Some fields are only a fallback, or are recorded without being added up.
    private bool IsUnread(SampledColumn column) => table.Draft.GetFields(column).All(field => field switch
    {
        Targets.LinePrice => table.Draft[Targets.Price] is not null,
        OptionalFields.Shipping => !table.Table.Has(ColumnRoles.Total),
        _ => field == "listPrice",
    }) && !table.Draft.Mapping.Fields.Values.SelectMany(field => field.Names)
        .Any(name => name.Split(Columns.Join) is [_, _, ..] joined && joined.Contains(column.Name));

    private bool IsMoney(Series series)
    {
        var column = series.Column!;
        var isNamed = column.Terms.Overlaps(_amountTerms) || AmountSigns.FindPart(column) is not null;
        var isRate = column.Terms.Overlaps(["percent", "rate"]) && !column.Terms.Contains(Targets.Discount);
        var isCode = column.IsInteger
            && (column.Terms.Contains("other") || column.Numbers.All(one => one is null or 0 or 1));
        var hasFittingSize = series.Sum < _total.Sum * 10 && !(column.IsInteger && series.Values.Max() < 10);
        return !column.IsLabel && !isRate && !isCode && !column.Terms.Overlaps(["quantity", "stock", "rating"])
            && (isNamed || hasFittingSize);
    }

    // A copy of the column that was read is explained, but confirms nothing.
    private bool Explain(Series series)
    {
        var isCopy =
            table.Numbers.Any(other => !IsUnread(other) && other.Numbers.SequenceEqual(series.Column!.Numbers));
        var sum = ((Series[])[series, table.Multiply(series.Column!)])
            .Select(one => SumSearch.Find(one, [_net, _gross], _parts)).FirstOrDefault(one => one.Holds);
        if (sum?.Terms.Any(term => term is ({ Name: IncludedTax }, > 0)) == true && !hasConfirmedTotal
            && table.FindNumbers(OptionalFields.Tax) is { } tax)
        {
            table.Contradict(tax, $"{tax.Name} is read as a part of the prices, but {sum}", ColumnRoles.Tax);
        }

        var isOtherUnitPrice = sum?.Target != series && table.Draft[Targets.Price] is not null;
        table.IsConfirmed |= sum is not null && !isCopy && !isOtherUnitPrice;
        return isCopy || sum is not null || _parts.Any(part => new Equation(series, part, []).Holds);
    }

    private void AskAboutTerms(Equation sum)
    {
        foreach (var (series, sign) in sum.Terms.Where(term => term.Series.Column is not null))
        {
            var (column, part) = (series.Column!, AmountSigns.FindPart(series.Column!));
            var evidence = $"{column.Name} is not added up, but {sum}";
            switch (part, sign)
            {
                case (Targets.Discount, > 0):
                case (ColumnRoles.Refunded, > 0) when table.Draft.Explained.Contains(column):
                case (_, < 0) when IsShopsOwn(column):
                    break;
                case (ColumnRoles.Shipping, < 0) when _hasPrices && sum.Target.Column is { } goods:
                    table.Contradict(goods, $"The goods may include shipping, because {sum}", GetGoodsRole(goods));
                    break;
                case (ColumnRoles.Tax, < 0):
                    table.AskNumbers(column, evidence, _hasPrices ? OptionalFields.Tax : part, isTerm: true);
                    break;
                default:
                    table.Contradict(column, evidence, part, isTerm: true);
                    break;
            }
        }
    }

    // A total that is true only without the quantity, or only with it, shows what the price is for.
    private void CheckPerUnit(Series[] unread)
    {
        var price = table.FindNumbers(Targets.Price);
        if ((price ?? table.FindNumbers(Targets.LinePrice)) is not { } column)
        {
            return;
        }

        var other = price is null ? table.Multiply(column) : table.GetSeries(column);

        // Only orders with several units can tell, and they may be too few to spoil any sum.
        int[] orders = [.. table.Orders.Index().Where(one => one.Item.Order.Sold.Any(line => line.Quantity != 1))
            .Select(one => one.Index)];
        Series[] terms = [.. _parts.Concat(unread.Where(one => !IsLarge(one))).Select(Narrow)];
        var totals = unread.Where(one => IsLarge(one) && !one.Column!.Numbers.SequenceEqual(column.Numbers))
            .Concat(table.Table.Has(ColumnRoles.Total) ? [_total] : []).Select(Narrow).ToArray();
        if (orders is [] || totals.Any(one => SumSearch.Find(one, [Narrow(_net), Narrow(_gross)], terms).IsUsual))
        {
            return;
        }

        Series Narrow(Series all) => all with { Values = Array.ConvertAll(orders, order => all.Values[order]) };
        var sums = totals.Where(one => one.Column?.Terms.Overlaps(["total", "paid"]) != false)
            .Select(one => SumSearch.Find(one, [Narrow(other)], terms));
        if (sums.FirstOrDefault(sum => sum.IsUsual) is { } better)
        {
            var reading = $"{column.Name} is {(price is null ? "not " : "")}multiplied by the quantity";
            table.Contradict(column, $"{reading}, but {better}", price is null ? Targets.Price : Targets.LinePrice);
        }
    }

    private (string? Evidence, string? Role) FindDoubt(Series series)
    {
        var column = series.Column!;
        var unread = string.Create(
            CultureInfo.InvariantCulture,
            $"{column.Name} comes to {series.Sum:N2} in the orders checked, but is not added up.");
        if (AmountSigns.FindPart(column) is { } part && series.Sum < _net.Sum)
        {
            var isRead = _parts.Any(one => one.Name.EndsWith(part, StringComparison.Ordinal));
            var isProven = hasConfirmedTotal && (isRead || part is Targets.Discount or ColumnRoles.Shipping);
            var role = part == ColumnRoles.Tax && _hasPrices ? OptionalFields.Tax
                : column.Terms.Contains("percent") ? Targets.DiscountPercent
                : part;

            // A discount on shipping is none on the goods.
            var isUnclear = isRead || column.Terms.IsSupersetOf([Targets.Discount, ColumnRoles.Shipping]);
            return (isProven || (isRead && table.IsConfirmed) ? null : unread, isUnclear ? null : role);
        }

        // An amount that is sometimes that of the goods may be their true amount.
        var same = SumSearch.Find(series, [_net, _gross], []);
        var isAlwaysSet = series.Values.Count(value => value == 0) * 5 < series.Values.Length;
        var multiplied = SumSearch.Find(table.Multiply(column), [_net, _gross], []);
        var isUnitPrice = multiplied.Matches > same.Matches;
        same = isUnitPrice ? multiplied : same;
        var isPayment = column.Terms.Contains("paid") && isAlwaysSet && IsLarge(series);
        if (!hasConfirmedTotal && isAlwaysSet && same.Matches * 10 >= table.Orders.Length)
        {
            var isUnlikely = series.Sum > _gross.Sum || (table.IsConfirmed && column.Is(NameTerms.Unknown));
            var role = isUnlikely ? null : isUnitPrice ? Targets.Price : GetGoodsRole(column);
            return ($"{same} It differs in the others.", role);
        }

        var mayBeTotal = (column.Terms.Overlaps(_amountTerms) || !column.IsInteger) && IsLarge(series);
        return (isPayment || (!hasConfirmedTotal && (mayBeTotal || !table.IsConfirmed)) ? unread : null, null);
    }

    private string GetGoodsRole(SampledColumn column) =>
        table.CanHaveLines && !table.IsRepeated(column) && table.Rows.All(row => column.Numbers[row] is not null)
            ? Targets.LinePrice
            : ColumnRoles.Subtotal;
}
