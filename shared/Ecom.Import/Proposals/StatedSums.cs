using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>What a file's own columns of totals state about its amount, its discount and its tax.</summary>
internal sealed class StatedSums
{
    private const double MaxDiffering = 0.05;

    private readonly MappingDraft _draft;
    private readonly SampledColumn? _amount;
    private readonly Row[] _rows = [];

    // For each column of totals, the readings that come closest to it, if they come close enough.
    private readonly List<(SampledColumn Total, Reading[] Best, bool IsExact)> _fits = [];

    public StatedSums(MappingDraft draft)
    {
        (_draft, (_amount, var scope)) = (draft, Amounts.GetAmount(draft));
        var isOpen = draft.IsOpen(Amounts.ScopeId);
        if (draft.Recognised is not null || _amount is null || (scope == "order" && !isOpen))
        {
            return;
        }

        var (off, tax) = (draft.Find(Charges.DiscountFields), draft.Find(Charges.TaxFields));
        var shipping = draft.Find(Charges.ShippingFields);
        _rows = [.. Enumerable.Range(0, draft.Sample.RowCount).Select(at => new Row(
            at, Math.Abs(draft.Units(at)), Get(_amount, at), Get(off, at), Get(tax, at), Get(shipping, at)))];
        var orders = Array.ConvertAll(draft.Orders, rows => Array.ConvertAll(rows, row => _rows[row]));
        var lines = Array.ConvertAll(_rows, row => (Row[])[row]);
        var (isTaxPerLine, isShippingPerLine) = (IsPerLine(tax), IsPerLine(shipping));
        Reading[] readings =
        [
            .. from isUnit in isOpen ? [true, false] : (bool[])[scope == "unit"]
               from discount in Charges.Discounts.Select(one => one.Choice)
               where discount != "order-amount" || orders.Length < lines.Length
               from addsTax in (bool[])[true, false]
               from addsShipping in (bool[])[true, false]
               from isOfOrder in (bool[])[true, false]
               select new Reading(isUnit, discount, addsTax, addsShipping, isOfOrder),
        ];
        var named = draft.Unused.Where(IsTotal).ToArray();
        var totals = named.Append(draft[Amounts.Total]).OfType<SampledColumn>().Except([_amount]);
        foreach (var total in !draft.IsPacked ? totals : [])
        {
            var best = readings.GroupBy(reading => GetDifferingShare(total, reading)).MinBy(same => same.Key)!;
            _fits.AddRange(best.Key <= MaxDiffering ? [(total, [.. best], best.Key == 0)] : []);
        }

        Disagree = named is not [] && _fits is [];

        bool IsPerLine(SampledColumn? column) => column is not null && draft.Varies(column);

        double GetDifferingShare(SampledColumn total, Reading reading) => (
            from rows in reading.IsOfOrder ? orders : lines
            let stated = rows.Max(row => total.Numbers[row.Index]) ?? 0
            where stated > 0
            let sum = rows.Sum(row => row.GetGoods(reading))
                - (reading.Discount == "order-amount" ? rows.Max(row => row.Off) : 0)
                + (reading.AddsTax ? Add(rows.Select(row => row.Tax), isTaxPerLine) : 0)
                + (reading.AddsShipping ? Add(rows.Select(row => row.Shipping), isShippingPerLine) : 0)
            select Math.Abs(stated - sum) > (0.011m * rows.Length) + (stated / 2000) ? 1.0 : 0)
            .DefaultIfEmpty(1).Average();

        static decimal Add(IEnumerable<decimal> charges, bool isPerLine) => isPerLine ? charges.Sum() : charges.Max();

        static decimal Get(SampledColumn? column, int row) => Math.Abs(column?.Numbers[row] ?? 0);
    }

    /// <summary>Whether other columns have the name of an amount, and none follows from the chosen one.</summary>
    public bool Disagree { get; }

    // A copy of the amount says nothing, and neither does a sum that all rows of an order repeat.
    public string? Scope => Find(
        one => one.IsUnit && _draft[Targets.Quantity] is not null ? "unit" : "line",
        (total, scope) => !total.Numbers.SequenceEqual(_amount!.Numbers)
            && (scope == "unit" || _draft.Varies(_amount) || !_draft.HasBaskets));

    // Any sum but the order's total may be one from before the discount.
    public string? Discount =>
        Find(one => one.Discount, (total, meaning) => meaning != Charges.Included || total == _draft[Amounts.Total]);

    public bool AddsTax => _fits.Exists(fit => fit.Best.All(one => one.AddsTax));

    /// <summary>Reads the fitting totals, so that all rows are checked. One that adds nothing is ignored.</summary>
    public void UseAsChecks()
    {
        var hasDiscounts = _draft.Find(Charges.DiscountFields)?.HasAmounts == true;
        foreach (var (total, best, isExact) in _fits.Where(fit => _draft.GetFields(fit.Total) is []))
        {
            var isOfLine =
                best.Any(one => one is { IsUnit: true, IsOfOrder: false, AddsTax: false, AddsShipping: false });
            var isOfOrder = best.Any(one => one is { IsOfOrder: true, AddsTax: true, AddsShipping: true }
                && (one.Discount != Charges.Included || !hasDiscounts));
            var marksReturns = _rows.Any(row =>
                total.Numbers[row.Index] < 0 && _amount!.Numbers[row.Index] * _draft.Units(row.Index) > 0);
            if (isOfLine && _draft[Targets.Price] == _amount && !_draft.IsOpen(Amounts.ScopeId))
            {
                _draft.Fill(Targets.LinePrice, total);
            }
            else if (isOfOrder && !_draft.Varies(total))
            {
                _draft.Fill(Amounts.Total, total);
            }

            _draft.Ignore(isExact && !marksReturns ? total : null);
        }
    }

    private static bool IsTotal(SampledColumn column) => !column.Is(Targets.Price) && column.HasAmounts
        && (column.Is(CommonNames.Vague) || column.Is(Targets.LinePrice) || column.Is(Amounts.Total));

    // Returns what all the best readings of a total agree on, if that total can tell.
    private string? Find(Func<Reading, string> get, Func<SampledColumn, string, bool> canTell) => (
        from fit in _fits
        let values = fit.Best.Select(get).Distinct().ToArray()
        where values is [var only] && canTell(fit.Total, only)
        select values[0]).FirstOrDefault();

    private sealed record Reading(bool IsUnit, string Discount, bool AddsTax, bool AddsShipping, bool IsOfOrder);

    private sealed record Row(int Index, decimal Units, decimal Amount, decimal Off, decimal Tax, decimal Shipping)
    {
        public decimal GetGoods(Reading reading) => (Amount * (reading.IsUnit ? Units : 1), reading.Discount) switch
        {
            (var goods, "share") => goods * (1 - Math.Min(Off, 1)),
            (var goods, "percent") => goods * (1 - (Math.Min(Off, 100) / 100)),
            (var goods, "line-amount") => goods - Off,
            var (goods, _) => goods,
        };
    }
}
