using Ecom.Profiling.Audiences;

namespace Ecom.Profiling.Storage;

/// <summary>Writes the SQL that finds whom audiences may judge otherwise because time went by.</summary>
internal static class ClockTurn
{
    /// <summary>The statement that turns the clock and marks whom that concerns.</summary>
    /// <remarks>It is one, so that whoever judges by the new hour finds the marks too.</remarks>
    public static string StatementOf(FollowedAudiences? followed)
    {
        const string Events = """
            select substr(owner, 3) as customer_id from faded where owner like 'c:%'
            union
            select customer_id from faded join customer_browsers on anonymous_id = substr(owner, 3)
            where owner like 'b:%'
            """;

        var days = followed?.Counted.Select(counted => $"""
            union
            select p.customer_id from turned cross join profiles p cross join lateral (
                select floor(date_part('epoch', before - {counted.Field.Sql}) / 86400) as days_before,
                       floor(date_part('epoch', @hour - {counted.Field.Sql}) / 86400) as days_now
            ) counted
            where days_now > days_before and {MayMatter(counted.Days)}
            """);
        return $"""
            with turned as (
                update audience_clock c set hour = @hour
                from (select hour from audience_clock for update) last
                where last.hour < @hour
                returning last.hour as before
            ), faded as (
                select distinct owner from turned cross join unnest(@Windows) as days
                join (
                    select owner, day from custom_events
                    union all
                    select coalesce('c:' || customer_id, 'b:' || anonymous_id), day from order_events
                ) events on day >= (before at time zone 'utc')::date - days
                    and day < (@hour at time zone 'utc')::date - days
                where exists (select from audiences where retired_at is null and condition like '%events\_%')
                    and (select (before at time zone 'utc')::date from turned) < (@hour at time zone 'utc')::date
            )
            insert into changed_customers (customer_id, live, visit, by_clock)
            select customer_id, false, false, true from (
            {Events}
            {string.Join('\n', days ?? [])}
            ) concerned
            """;
    }

    private static string MayMatter(int[]? days) => days is null ? "true" : $"""
        exists (select from unnest(array[{string.Join(',', days)}]::int[]) as day
                where day > days_before and day <= days_now)
        """;
}
