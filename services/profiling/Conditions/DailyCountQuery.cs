using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Features;

namespace Ecom.Profiling.Conditions;

/// <summary>Builds the SQL of <c>events_7d</c> and its like, which count by calendar day in UTC.</summary>
/// <remarks>The event's name is the parameter {0}. Only its constant standard name is written into the SQL.</remarks>
internal static class DailyCountQuery
{
    private const string Browsers = "from customer_browsers where customer_browsers.customer_id = p.customer_id";

    public static string ForProfile(int days, string name) => $"""
        (select coalesce(sum(did.times), 0) from custom_events did
         where {Matches(days, name)}
           and did.owner = any(array(select 'b:' || anonymous_id {Browsers}) || ('c:' || p.customer_id))
           and (did.owner like 'c:%' or browser_owner(substr(did.owner, 3), did.at) = p.customer_id))
        + (select count(*) from events did where did.customer_id = p.customer_id and {MatchesStored(days, name)})
        + (select coalesce(sum((
               select count(*) from events did
               where did.anonymous_id = b.anonymous_id and {MatchesStored(days, name)} and owns(b, did.at))), 0)
           from customer_browsers b where b.customer_id = p.customer_id)
        """ + (MatchesOrders(days, name) is not { } orders ? "" : $"""
         + (select count(*) from order_events did
         where {orders} and (did.customer_id = p.customer_id
             or did.anonymous_id = any(array(select anonymous_id {Browsers}))
                 and browser_owner(did.anonymous_id, did.at) = p.customer_id))
        """);

    public static string ForAll(int days, string name)
    {
        var orders = MatchesOrders(days, name) ?? "false";
        var stored = MatchesStored(days, name, collation: "C");
        return $"""
            select customer_id, sum(times) as value from (
                select substr(owner, 3) as customer_id, times from custom_events did
                where {Matches(days, name)} and owner like 'c:%'
                union all
                select b.customer_id, times
                from custom_events did join customer_browsers b on anonymous_id = substr(owner, 3) and owns(b, at)
                where {Matches(days, name)} and owner like 'b:%'
                union all
                select customer_id, 1 from events did where {stored} and customer_id is not null
                union all
                select b.customer_id, 1 from events did join customer_browsers b using (anonymous_id)
                where {stored} and did.anonymous_id is not null and owns(b, at)
                union all
                select customer_id, 1 from order_events did where {orders} and customer_id is not null
                union all
                select b.customer_id, 1 from order_events did join customer_browsers b using (anonymous_id)
                where {orders} and did.anonymous_id is not null and owns(b, at)
            ) own group by customer_id
            """;
    }

    /// <summary>Returns the events that are counted, as far as they are still stored.</summary>
    public static EventSelection Select(int days, string name)
    {
        var (stored, kind) = StandardEvents.Find(name) ?? (name, nameof(CustomEvent));
        return new EventSelection(stored, kind, EventWindow.All with { From = GetStart(days) });
    }

    // Only the collation "C" can search the events of all customers by name.
    private static string MatchesStored(int days, string name, string collation = "default")
    {
        var stored = StandardEvents.Find(name) is { } standard ? $"'{standard.Name}'" : "{0}";
        return $"did.name collate \"{collation}\" = {stored} and did.at >= {GetStart(days)} and not did.is_in_totals";
    }

    private static string Matches(int days, string name) => StandardEvents.Find(name) is { } standard
        ? $"did.name in ({{0}}, '{standard.Name}') and did.day >= {GetFirstDay(days)}"
        : $"did.name = {{0}} and did.day >= {GetFirstDay(days)}";

    // An order's time also decides who owns it, and unlike its day it has an index.
    private static string? MatchesOrders(int days, string name) => StandardEvents.Find(name) switch
    {
        { Kind: nameof(OrderPlaced) } order => $"did.name = '{order.Name}' and did.day is not null "
            + $"and did.at >= {GetStart(days)}",
        { Kind: nameof(OrderCancelled) or nameof(OrderRefunded) } other =>
            $"did.name = '{other.Name}' and did.day >= {GetFirstDay(days)}",
        _ => null,
    };

    private static string GetStart(int days) => $"({GetFirstDay(days)}::timestamp at time zone 'utc')";

    private static string GetFirstDay(int days) => $"((@clock at time zone 'utc')::date - {days})";
}
