namespace Ecom.Profiling.Events;

/// <summary>
/// Derives interests and visits from the stored events, and from the totals that outlive them. An event counts either
/// as a row of <c>events</c> or in the totals, never in both.
/// </summary>
internal static class ActivityQuery
{
    /// <summary>The days for which the hours of visits count.</summary>
    public const int ActiveDays = 100;

    /// <summary>The days after which an interest has half of its weight.</summary>
    public const string HalfLife = "60";

    /// <summary>Turns a weight as of 1 January 2020, which can be added to any other, into that at @now.</summary>
    public const string Decay = $"power(0.5, date_part('epoch', @now - {DecayOrigin}) / 86400 / {HalfLife})";

    /// <summary>Selects the "owners": a row for each of the customers @Ids, and for each of their browsers.</summary>
    public const string Owners = """
        select customer_id, 'c:' || customer_id as owner, customer_id as own_id, null::customer_browsers as link
        from unnest(@Ids) as customer_id
        union all
        select customer_id, 'b:' || anonymous_id, null, b from customer_browsers b where customer_id = any(@Ids)
        """;

    /// <summary>Selects the products of one of the owners, with their weights before <see cref="Decay"/>.</summary>
    public const string Products = $"""
        select product_id, sum(weight) as weight from (
            select product_id, weight from touched_products where owner = owners.owner and owns(link, at)
            union all
            select product_id, {Weight} * {Growth} from {OwnInteractions} and {HasWeight}
        ) touched group by product_id
        """;

    /// <summary>Selects the hours after @since in which one of the owners was in the shop.</summary>
    public const string Hours = $"""
        select hour, device, views, carts, searches from active_hours
        where owner = owners.owner and hour > @since and owns(link, at)
        union all
        select {Hour}, {Device}, {Views}, {Carts}, {Searches}
        from {OwnInteractions} and {IsActive} and at >= date_trunc('hour', @since, 'utc') + interval '1 hour'
        """;

    /// <summary>Selects the totals of what the customer of a "link" did anonymously in its browser.</summary>
    public const string BrowserVisits = $"""
        select max(nullif(at, 'epoch')) as last_seen_at, sum(views) as views, sum(carts) as carts from (
            select at, views, carts from browser_visits where anonymous_id = link.anonymous_id
            union all
            select at, {Views}, {Carts} from events
            where anonymous_id = link.anonymous_id and not is_in_totals and {IsInteraction}
        ) visits where owns(link, at)
        """;

    /// <summary>The parts of a "with" that add the events "touched" to the totals, with hours after @since.</summary>
    /// <remarks>A browser's totals keep the event's time, because a late sign-in can change their owner.</remarks>
    public const string AddToTotals = $"""
        expired as (
            select *, coalesce('c:' || customer_id, 'b:' || anonymous_id) as owner,
                case when customer_id is null then at else 'epoch' end as owned_at
            from touched where not is_in_totals
        ), counts as (
            insert into custom_events as total (owner, name, day, at, times)
            select owner, name, (at at time zone 'utc')::date, owned_at, count(*) from expired group by 1, 2, 3, 4
            on conflict (owner, name, day, at) do update set times = total.times + excluded.times
        ), weights as (
            insert into touched_products as total (owner, product_id, at, weight)
            select owner, product_id, owned_at, sum({Weight} * {Growth})
            from expired where {IsInteraction} and {HasWeight} group by 1, 2, 3
            on conflict (owner, product_id, at) do update set weight = total.weight + excluded.weight
        ), hours as (
            insert into active_hours as total (owner, hour, at, views, carts, searches, device)
            select owner, {Hour}, owned_at, sum({Views}), sum({Carts}), sum({Searches}), max({Device})
            from expired where {IsInteraction} and {IsActive} and at > @since group by 1, 2, 3
            on conflict (owner, hour, at) do update
            set views = total.views + excluded.views, carts = total.carts + excluded.carts,
                searches = total.searches + excluded.searches, device = greatest(total.device, excluded.device)
        ), visits as (
            insert into browser_visits as total (anonymous_id, at, views, carts)
            select anonymous_id, at, sum({Views}), sum({Carts})
            from expired where {IsInteraction} and anonymous_id is not null group by 1, 2
            on conflict (anonymous_id, at) do update
            set views = total.views + excluded.views, carts = total.carts + excluded.carts
        )
        """;

    private const string Columns = "at, name, product_id, quantity, properties, is_in_totals";

    private const string OwnInteractions = $"""
        (select {Columns} from events where customer_id = owners.own_id
         union all
         select {Columns} from events where anonymous_id = (link).anonymous_id and owns(link, at)) own
        where not is_in_totals and {IsInteraction}
        """;

    // Custom events have no quantity. Servers send them too, so they are no sign of a visit.
    private const string IsInteraction = "quantity is not null";
    private const string IsActive = "name <> 'Recommendation Shown'";
    private const string Hour = "date_bin('1 hour', at, timestamptz 'epoch')";
    private const string Device = $"properties ->> '{EventProperties.Prefix}device'";
    private const string Views = "(name = 'Product Viewed')::int";
    private const string Carts = $"(name = '{Cart.Added}')::int";
    private const string Searches = "(name = 'Products Searched')::int";

    // An order has the weight 1. Five stars count as much, and one or two stars outweigh or cancel it.
    private const string Weight = $"""
        case when name in ('Product Viewed', 'Product Clicked', 'Recommendation Clicked') then 0.05::float8
            when name in ('{Cart.Added}', 'Product Added to Wishlist') then 0.2
            when name = '{Cart.Removed}' then -0.1
            when name = 'Product Reviewed' and {IsInteraction} then least({StarsAboveThree}, {StarsAboveThree} / 2) end
        """;

    private const string StarsAboveThree = "((properties ->> 'rating')::float8 - 3)";
    private const string HasWeight = $"product_id is not null and {Weight} <> 0";
    private const string DecayOrigin = "timestamptz '2020-01-01Z'";

    // The lower limit keeps an absurdly old event from causing an underflow.
    private const string Growth =
        $"power(2, date_part('epoch', greatest(at, 'epoch') - {DecayOrigin}) / 86400 / {HalfLife})";
}
