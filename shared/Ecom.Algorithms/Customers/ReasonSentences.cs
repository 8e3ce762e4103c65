using Ecom.Algorithms.Segmentation;
using static System.FormattableString;

namespace Ecom.Algorithms.Customers;

/// <summary>A reason for a prediction, with a sentence that states it.</summary>
/// <param name="Reason">The feature, its value and its effect on the probability of an order.</param>
/// <param name="Text">The sentence.</param>
public sealed record ReasonSentence(CustomerReason Reason, string Text);

/// <summary>Explains a purchase prediction in one to three sentences, each on a different subject.</summary>
/// <remarks>
/// Correlated features can offset each other in a model, so that many orders seem to count against a customer. A
/// contribution is stated only if the customer's history supports its direction.
/// </remarks>
public sealed class ReasonSentences
{
    private const int MaxReasons = 3;
    private const int Week = 7;
    private const int Month = RecentVisits.WindowDays;
    private const int Quarter = 90;
    private const double MinWeight = 0.02;
    private const long Day = 86_400_000;

    private readonly CustomerOrder[] _orders;
    private readonly RecentVisits _visits;
    private readonly long _nowMs;

    /// <summary>Prepares the explanation of a customer at a time in Unix milliseconds.</summary>
    public ReasonSentences(CustomerActivity past, long nowMs)
    {
        (_orders, _visits, _nowMs) = (past.Orders, RecentVisits.From(past.Visits, nowMs), nowMs);
    }

    private double SinceOrder => DaysSince(_orders[^1].AtMs);

    // The mean days between orders. Two orders, or a burst within a week, show no habit.
    private double? Gap => _orders.DistinctBy(order => order.AtMs / Day).Count() is > 2 and var days
        && DaysSince(_orders[0].AtMs) - SinceOrder is >= Week and var span
            ? Math.Max(1, Math.Round(span / (days - 1)))
            : null;

    /// <summary>Explains the prediction for a customer with orders, strongest reason first.</summary>
    /// <param name="contributions">The purchase model's contributions; empty if there is no such model.</param>
    /// <param name="typicalOrderValue">The value of a typical order in the shop.</param>
    /// <param name="formatMoney">Formats an amount in the unit of the orders.</param>
    public IReadOnlyList<ReasonSentence> ExplainBuyer(
        IEnumerable<CustomerReason> contributions, double typicalOrderValue, Func<double, string> formatMoney)
    {
        var weights = contributions.ToDictionary(reason => reason.Name, reason => reason.Weight);
        var found = SelectStrongest(
        [
            .. DescribeOrders(GetWeight(CustomerRow.Recency), GetWeight(CustomerRow.Frequency)),
            DescribeSpend(GetWeight(CustomerRow.Spend), typicalOrderValue, formatMoney),
            DescribeVisits(GetWeight(CustomerRow.Visits)),
            DescribeCart(GetWeight(CustomerRow.Carts)),
        ]);

        // The lifetime model knows only how recently and how often the customer ordered.
        var isRecent = _orders.Length > 1 && SinceOrder <= Math.Clamp(1.5 * Gap ?? Month, Week, Quarter);
        found = found.Length > 0 ? found : SelectStrongest(DescribeOrders(isRecent ? 1 : -1, 0.5));

        // A long absence always counts in the lifetime model, even if the purchase model gives it no weight.
        var absence = SinceOrder >= Math.Max(Month, 3 * Gap ?? 2 * Month) ? DescribeOrders(-MinWeight, 0)[0] : null;
        return absence is null || found.Any(one => one.Reason.Name == absence.Reason.Name)
            ? found
            : [.. found.Take(MaxReasons - 1), absence];

        double GetWeight(int feature) => weights.GetValueOrDefault(CustomerRow.Names[feature]);
    }

    /// <summary>Explains the prediction for a customer without orders, strongest reason first.</summary>
    public IReadOnlyList<ReasonSentence> ExplainProspect(Prospect prospect, FirstOrderModel model)
    {
        var (age, visits, cart) = model.Explain(prospect, _visits, _nowMs);
        var days = DaysSince(prospect.SinceMs ?? _nowMs);
        var text = days < 1 ? "Has not bought anything yet" : $"Has been known for {Days(days)} without a purchase";
        visits = days < 2 * Week ? Math.Max(0, visits) : visits;
        var weight = days > Month ? Math.Min(age, -MinWeight) : -MinWeight;
        return SelectStrongest(
            [DescribeCart(cart), DescribeVisits(visits), Create(CustomerRow.Frequency, 0, weight, text)]);
    }

    private ReasonSentence?[] DescribeOrders(double recency, double frequency) => _orders.Length == 1
        ? [DescribeOnlyOrder(recency + frequency)]
        : [DescribeRecency(recency), DescribeFrequency(frequency)];

    private ReasonSentence? DescribeOnlyOrder(double weight)
    {
        var days = SinceOrder;
        if (weight > 0)
        {
            var text = days <= Month ? $"Placed a first order {Ago(days)}" : null;
            return Create(CustomerRow.Recency, days, weight, text);
        }

        // Older visits are not kept, so nothing can be said about them.
        var isAway = days is >= Week and <= CustomerRow.VisitDays && (_visits.SinceVisit ?? days) >= (int)days;
        return Create(CustomerRow.Frequency, 1, weight, isAway
            ? $"Has ordered once and has not been back for {Days(days)}"
            : $"Has ordered only once, {Ago(days)}");
    }

    private ReasonSentence? DescribeRecency(double weight)
    {
        var (days, gap) = (SinceOrder, Gap);
        var habit = gap > 1 ? $"about every {Days(gap.Value)}" : "almost every day";
        return Create(CustomerRow.Recency, days, weight, weight switch
        {
            > 0 when days <= Math.Min(1.5 * gap ?? -1, Quarter) => $"Last ordered {Ago(days)} and orders {habit}",
            > 0 when days <= (gap is null ? Month : Week) => $"Last ordered {Ago(days)}",
            < 0 when days >= Week && days > 1.5 * gap => $"Has not ordered for {Days(days)}, but used to order {habit}",
            < 0 when days >= Month => $"Has not ordered for {Days(days)}",
            _ => null,
        });
    }

    private ReasonSentence? DescribeFrequency(double weight)
    {
        var (count, days) = (_orders.Length, Math.Floor(DaysSince(_orders[0].AtMs)) + 1);
        var text = $"{Times(count)} in the last {(days > 1 ? Days(days) : "24 hours")}";
        return Create(CustomerRow.Frequency, count, weight, weight switch
        {
            > 0 => $"Has ordered {text}",
            < 0 when count < SegmentRules.MinLoyalOrders && days >= count * Month => $"Has ordered only {text}",
            _ => null,
        });
    }

    private ReasonSentence? DescribeSpend(double weight, double typicalOrderValue, Func<double, string> formatMoney)
    {
        var spent = Math.Round(_orders.Sum(order => order.Value));
        return Create(CustomerRow.Spend, spent, weight, weight switch
        {
            > 0 when spent > 2 * typicalOrderValue => $"Has spent {formatMoney(spent)} in total",
            < 0 when spent <= 0 => "Has spent nothing after refunds",
            < 0 when spent < typicalOrderValue => $"Has spent only {formatMoney(spent)} in total",
            _ => null,
        });
    }

    private ReasonSentence? DescribeVisits(double weight)
    {
        var days = _visits.SinceVisit ?? CustomerRow.VisitDays;

        // The visit of the last order tells nothing that the order does not.
        var isAfterOrder = _orders.Length == 0 || (int)days < (int)SinceOrder;
        return Create(CustomerRow.Visits, days, weight, weight switch
        {
            > 0 when _visits.Days > 1 =>
                Invariant($"Visited on {_visits.Days} of the last {Month} days, most recently {Ago(days)}"),
            > 0 when isAfterOrder && days < 2 * Week => $"Visited the shop {Ago(days)}",
            < 0 when isAfterOrder && _visits.SinceVisit is null => $"Has no recorded visit in the last {Days(days)}",
            < 0 when isAfterOrder && days >= 2 * Week => $"Has not visited the shop for {Days(days)}",
            _ => null,
        });
    }

    private ReasonSentence? DescribeCart(double weight) =>
        Create(CustomerRow.Carts, _visits.Carts, weight, (weight, _visits) switch
        {
            ( > 0, { Carts: 1, SinceCart: { } days }) => $"Added a product to the cart {Ago(days)}",
            ( > 0, { Carts: > 1, SinceCart: { } days }) =>
                $"Added to the cart {Times(_visits.Carts)} in {Days(Month)}, most recently {Ago(days)}",
            ( < 0, { Carts: 0, Days: > 0 }) when _orders.Length == 0 || SinceOrder > Month =>
                $"Has added nothing to the cart in the last {Days(Month)}",
            _ => null,
        });

    private double DaysSince(long atMs) => Math.Max(0, _nowMs - atMs) / (double)Day;

    private static ReasonSentence? Create(int feature, double value, double weight, string? text) =>
        text is null || Math.Abs(weight) < MinWeight
            ? null
            : new ReasonSentence(new CustomerReason(CustomerRow.Names[feature], value, weight), text + ".");

    private static ReasonSentence[] SelectStrongest(ReasonSentence?[] all) =>
        [.. all.OfType<ReasonSentence>().OrderByDescending(one => Math.Abs(one.Reason.Weight)).Take(MaxReasons)];

    private static string Days(double days) => (int)days == 1 ? "1 day" : Invariant($"{(int)days:N0} days");

    private static string Ago(double days) => days < 1 ? "less than a day ago" : $"{Days(days)} ago";

    private static string Times(int count) => count == 2 ? "twice" : Invariant($"{count:N0} times");
}
