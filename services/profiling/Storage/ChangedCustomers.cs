using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>Customers whose profile needs an update: table <c>changed_customers</c>.</summary>
internal sealed class ChangedCustomers(NpgsqlDataSource database)
{
    /// <summary>Marks every customer.</summary>
    public async Task MarkAllAsync(CancellationToken cancellation)
    {
        const string Sql = """
            insert into changed_customers (customer_id, live, visit) select customer_id, false, false from customers
            """;

        await database.ExecuteAsync(Sql, null, cancellation, timeoutSeconds: 0);
    }

    /// <summary>Whether anybody is marked, for whatever reason.</summary>
    public Task<bool> IsAnyMarkedAsync(CancellationToken cancellation) => database.ExecuteScalarAsync<bool>(
        "select min(customer_id) is not null from changed_customers", null, cancellation);

    /// <summary>
    /// Marks every customer with orders, once when the shop's newest order is of another day: time has passed in the
    /// shop, and with it their recency changed.
    /// </summary>
    /// <returns>How many it marked.</returns>
    public async Task<int> MarkAgedAsync(CancellationToken cancellation)
    {
        const string Sql = """
            with aged as (
                update audience_clock set aged_on = newest.day
                from (select (max(placed_at) at time zone 'utc')::date as day from orders) newest
                where aged_on is distinct from newest.day returning 1
            )
            insert into changed_customers (customer_id, live, visit)
            select customer_id, false, false from profiles where orders > 0 and exists (select from aged)
            """;

        return await database.ExecuteAsync(Sql, null, cancellation, timeoutSeconds: 0);
    }

    /// <summary>
    /// Whether the import of a history is through: none of it came for a while, or some of it has waited for long.
    /// </summary>
    /// <returns>Null if nothing of an import waits.</returns>
    public async Task<bool?> IsImportThroughAsync(
        TimeSpan pause, TimeSpan longestWait, CancellationToken cancellation)
    {
        const string Sql = """
            select max(imported_at) <= now() - make_interval(secs => @Pause)
                or min(imported_at) <= now() - make_interval(secs => @LongestWait)
            from changed_customers where imported_at is not null
            """;

        return await database.ExecuteScalarAsync<bool?>(
            Sql, new { Pause = pause.TotalSeconds, LongestWait = longestWait.TotalSeconds }, cancellation);
    }

    /// <summary>How many customers there are, and how many wait for their profile.</summary>
    public async Task<ProfileBacklog> ReadBacklogAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select (select count(*) from customers) as customers,
                   (select count(distinct customer_id) from changed_customers where not visit) as waiting
            """;

        return await database.QuerySingleAsync<ProfileBacklog>(Sql, null, cancellation);
    }
}

/// <summary>How far profiles are.</summary>
internal sealed record ProfileBacklog
{
    /// <summary>Profiles that wait for an update.</summary>
    public required long Waiting { get; init; }

    /// <summary>Customers known.</summary>
    public required long Customers { get; init; }
}
