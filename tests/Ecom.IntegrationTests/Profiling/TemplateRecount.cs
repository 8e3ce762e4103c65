using Ecom.Algorithms.Repurchase;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Finds the members of the templates in the event log, by the manual and without profiling's code.</summary>
internal sealed class TemplateRecount
{
    private readonly DateTimeOffset _now;
    private readonly Dictionary<string, ProductChanged> _products;
    private readonly ILookup<string?, OrderRefunded> _refunds;
    private readonly Person[] _people;

    public TemplateRecount(IReadOnlyList<object> log, DateTimeOffset now)
    {
        var people = log.OfType<CustomerIdentified>().OrderBy(one => one.IdentifiedAt).ToLookup(one => one.CustomerId);
        var owners = people.ToDictionary(one => one.First().AnonymousId!, one => one.Key);
        var cancelled = log.OfType<OrderCancelled>().Select(one => one.OrderId).ToHashSet();
        var orders = log.OfType<OrderPlaced>().ToLookup(one => one.CustomerId ?? owners[one.AnonymousId!]);
        var steps = log.OfType<InteractionsRecorded>().SelectMany(one => one.Interactions)
            .ToLookup(one => one.CustomerId ?? owners[one.AnonymousId!]);
        var opens = log.OfType<CustomEventsRecorded>().SelectMany(one => one.Events)
            .ToLookup(one => one.CustomerId ?? owners[one.AnonymousId!], one => one.OccurredAt);
        _now = now;
        _products = log.OfType<ProductChanged>().ToDictionary(one => one.ProductId);
        _refunds = log.OfType<OrderRefunded>().ToLookup(one => one.OrderId);
        _people =
        [
            .. people.Select(one => new Person(
                one.Last(),
                [.. orders[one.Key].Where(order => !cancelled.Contains(order.OrderId)).OrderBy(o => o.PlacedAt)],
                [.. orders[one.Key]],
                [.. steps[one.Key]],
                [.. opens[one.Key]])),
        ];
    }

    /// <param name="leaving">The customers with a high chance of leaving, which only the model knows.</param>
    public Dictionary<string, string[]> FindMembers(IReadOnlySet<string> leaving)
    {
        var sellers = _people.SelectMany(one => one.Placed).CountBy(GetGroup).OrderByDescending(one => one.Value)
            .ThenBy(one => one.Key, StringComparer.Ordinal).Select(one => one.Key).ToArray();
        var highSpend = GetQuantile(_people.Where(one => one.Orders.Length > 0).Select(GetSpend), 0.8);
        var typical = FindTypicalIntervals();
        var rules = new Dictionary<string, Func<Person, bool>>
        {
            ["abandoned-cart"] = one => one.FindOpen(InteractionKind.ProductAdded).Any(IsAbandoned)
                && !one.FindOpen(InteractionKind.ProductRemoved).Any(),
            ["abandoned-checkout"] = one => one.FindOpen(InteractionKind.CheckoutStarted).Any(IsAbandoned),
            ["viewed-not-bought"] = one => one.Steps.Any(view =>
                view.Kind == InteractionKind.ProductViewed && IsAbandoned(view) && !one.Placed.Any(order =>
                    GetAge(order.PlacedAt) < 90 && GetGroup(order) == GetGroup(view.ProductId!))),
            ["cross-sell"] = one => GetKept(one).Any(order => GetGroup(order) == sellers[0])
                && one.Orders.All(order => GetGroup(order) != sellers[1]),
            ["replenishment"] = one => GetSeries(one).Any(
                own => own.Series.ToHabit().GetScore(GetDay(_now), typical[own.Group]) > 0),
            ["birthday"] = one => Enumerable.Range(0, 8).Any(days => IsBirthday(one, _now.AddDays(days))),
            ["win-back"] = one => one.Orders is [_, .., var last] && GetAge(last.PlacedAt) >= 60,
            ["likely-to-leave"] = one => one.Orders.Length >= 2 && leaving.Contains(one.Traits.CustomerId),
            ["best-customers"] = one => one.Orders.Length >= 3 && GetSpend(one) >= highSpend,
            ["frequent-buyers"] = one => one.Orders.Count(order => GetAge(order.PlacedAt) < 90) >= 3,
            ["first-time-buyers"] = one => one.Orders is [var only] && GetAge(only.PlacedAt) < 31,
            ["registered-without-order"] = one => one.Orders is [] && GetAge(one.Traits.RegisteredAt!.Value) >= 1,
            ["discount-lovers"] = one => one.Orders.Length >= 2 && one.Orders.Length
                <= 2 * one.Orders.Count(order => order.Coupons.Count > 0 || order.Discount?.BaseAmount > 0),
            ["category-fans"] = one => GetKept(one).Count(order =>
                GetAge(order.PlacedAt) < 365 && _products[GetProduct(order)].Category != "Other") >= 2,
            ["no-email-opened"] = one => GetAge(one.Traits.Consents[0].At) >= 90
                && one.Opens.All(at => GetAge(at) > 90),
        };
        return rules.ToDictionary(rule => rule.Key, rule => _people.Where(one => one.Traits.Consents[0].Granted)
            .Where(rule.Value).Select(one => one.Traits.CustomerId).ToArray());
    }

    private static string GetProduct(OrderPlaced order) => order.Lines.Single().ProductId;

    private static int GetDay(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Days;

    private static long GetQuantile(IEnumerable<long> values, double share)
    {
        long[] sorted = [.. values.Order()];
        return sorted[(int)Math.Ceiling(share * sorted.Length) - 1];
    }

    private static bool IsBirthday(Person one, DateTimeOffset day) => $"{day:MM-dd}"
        == (one.Traits.Birthday == "02-29" && !DateTime.IsLeapYear(day.Year) ? "02-28" : one.Traits.Birthday);

    private string GetGroup(string product) => _products[product].Group ?? product;

    private double GetAge(DateTimeOffset time) => (_now - time).TotalDays;

    private bool IsAbandoned(Interaction step) => GetAge(step.OccurredAt) is > 1.0 / 24 and < 7;

    private long GetSpend(Person one) =>
        one.Orders.Sum(order => order.Total.BaseAmount)
        - one.Orders.SelectMany(order => _refunds[order.OrderId]).Sum(refund => refund.Total.BaseAmount);

    private string GetGroup(OrderPlaced order) => GetGroup(GetProduct(order));

    private IEnumerable<OrderPlaced> GetKept(Person one) =>
        one.Orders.Where(order => !_refunds.Contains(order.OrderId));

    // The audience must follow the rule of the list buy-again, which has tests of its own.
    private IEnumerable<(string Group, PurchaseSeries Series)> GetSeries(Person one) =>
        from order in GetKept(one)
        group new Purchase(GetProduct(order), GetDay(order.PlacedAt), 1) by GetGroup(order) into purchases
        select (purchases.Key, new PurchaseSeries(purchases));

    private Dictionary<string, double> FindTypicalIntervals() =>
        _people.SelectMany(GetSeries).GroupBy(own => own.Group, own => own.Series).ToDictionary(all => all.Key, all =>
        {
            var counts = new RepurchaseCounts();
            all.ToList().ForEach(counts.Add);
            return counts.GetTypicalDays();
        });

    // Placed includes the orders that were cancelled.
    private sealed record Person(
        CustomerIdentified Traits,
        OrderPlaced[] Orders,
        OrderPlaced[] Placed,
        Interaction[] Steps,
        DateTimeOffset[] Opens)
    {
        public IEnumerable<Interaction> FindOpen(InteractionKind kind) =>
            Steps.Where(step => step.Kind == kind && Placed.All(order => order.PlacedAt < step.OccurredAt));
    }
}
