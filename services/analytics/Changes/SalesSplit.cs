namespace Ecom.Analytics.Changes;

/// <summary>Splits a change in net sales into parts that add up exactly.</summary>
/// <remarks>
/// Net sales are (visits × conversion + orders without a visit) × order value − refunds. The change of each factor is
/// valued at the mean of the other, so swapping the periods only swaps the signs.
/// </remarks>
internal static class SalesSplit
{
    public static ChangePart[] Compute(SumPair total, bool useVisits)
    {
        var (before, after) = total;
        var value = ((before.OrderValue ?? after.OrderValue) + (after.OrderValue ?? before.OrderValue)) / 2 ?? 0;
        var orders = Price(total.Change.Orders);
        var visits = Price(total.Change.Visits * (before.Conversion + after.Conversion) / 2 ?? 0);
        var others = Price(total.Change.OrdersWithoutVisit);
        ChangePart[] volume = useVisits
            ?
            [
                Part(ChangeKinds.Visits, one => one.Visits, visits),
                Part(ChangeKinds.Conversion, one => one.Conversion, orders - visits - others),
                Part(ChangeKinds.OrdersWithoutVisit, one => one.OrdersWithoutVisit, others),
            ]
            : [Part(ChangeKinds.Orders, one => one.Orders, orders)];
        return
        [
            .. volume,
            Part(ChangeKinds.OrderValue, one => one.OrderValue, total.Change.Sales - orders),
            Part(ChangeKinds.Refunds, one => one.Refunds, -total.Change.Refunds),
        ];

        long Price(double count) => (long)Math.Round(count * value);

        ChangePart Part(string name, Func<Sums, double?> get, long amount) =>
            new(name, get(before), get(after), amount);
    }
}
