using Ecom.Algorithms.Evaluation;

namespace Ecom.Profiling.Audiences;

/// <summary>
/// The sums of the members or the control group of an audience or campaign. Squares is that of the net sales.
/// </summary>
internal sealed record GroupTotals(int Customers, int Buyers, double Spent, double Net, double Squares)
{
    /// <summary>Selects each group's totals as JSON from "own", which has is_control and what was kept.</summary>
    public const string Sums = """
        select is_control, jsonb_build_object(
            'customers', count(*), 'buyers', count(spent), 'spent', coalesce(sum(spent), 0),
            'net', coalesce(sum(net), 0), 'squares', coalesce(sum(net * net), 0),
            'spentSquares', coalesce(sum(spent * spent), 0),
            'orders', coalesce(sum(orders), 0), 'orderSquares', coalesce(sum(orders * orders), 0)) as sums
        from own group by is_control
        """;

    /// <summary>
    /// Selects what member m kept of their orders o, as paid and as net sales. Both are null without an order. A
    /// condition on the orders follows.
    /// </summary>
    public const string Kept = """
        select sum(greatest(0, o.spent - back)) as spent, sum(kept_net_sales(o.order_id, back)) as net,
            count(*) as orders
        from (select order_id, placed_at, spent from customer_orders where customer_id = m.customer_id offset 0) o,
        lateral (
            select coalesce(sum(amount), 0)::numeric as back from customer_refunds r
            where r.customer_id = m.customer_id and r.order_id = o.order_id) refunded
        where
        """;

    public double SpentSquares { get; init; }

    public double Orders { get; init; }

    public double OrderSquares { get; init; }

    public ArmSample BuyerSample => ArmSample.FromSums(Customers, Buyers, Buyers);

    public ArmSample SalesSample => ArmSample.FromSums(Customers, Net, Squares);

    public ArmSample SpentSample => ArmSample.FromSums(Customers, Spent, SpentSquares);

    public ArmSample OrderSample => ArmSample.FromSums(Customers, Orders, OrderSquares);

    /// <summary>Estimates what a number of members gained, within z standard errors.</summary>
    public static GainEstimate Estimate(ArmSample members, ArmSample control, double z, long count, int digits)
    {
        var value = members.Mean - control.Mean;
        var margin = z * Math.Sqrt(ArmSample.VarianceOfDifference(members, control));

        // Adding zero turns a rounded -0 into 0.
        return new(
            Math.Round(count * value, digits) + 0,
            Math.Round(count * (value - margin), digits, MidpointRounding.ToNegativeInfinity) + 0,
            Math.Round(count * (value + margin), digits, MidpointRounding.ToPositiveInfinity) + 0);
    }

    /// <summary>Returns why these members cannot be compared with their control group, or null if they can.</summary>
    public string? FindShortage(GroupTotals control) =>
        GroupSizes.FindShortage(Customers, control.Customers, Buyers + control.Buyers);
}
