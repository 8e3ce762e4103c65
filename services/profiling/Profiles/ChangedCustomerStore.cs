using Ecom.Messaging.Pages;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Profiles;

/// <summary>Tracks the customers whose profiles need an update, in the <c>changed_customers</c> table.</summary>
internal sealed class ChangedCustomerStore(NpgsqlDataSource database)
{
    /// <summary>Marks every customer.</summary>
    public async Task MarkAllAsync(CancellationToken cancellation)
    {
        const string Sql = """
            insert into changed_customers (customer_id, live, visit) select customer_id, false, false from customers
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var customers = await connection.ExecuteAsync(Sql, null, cancellation, timeoutSeconds: 0);
        await connection.AuditAsync("profiles:all", null, new { customers }, cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Returns whether any customer is marked, for any reason.</summary>
    public Task<bool> IsAnyMarkedAsync(CancellationToken cancellation) => database.ExecuteScalarAsync<bool>(
        "select min(customer_id) is not null from changed_customers", null, cancellation);

    /// <summary>
    /// Marks every customer with orders, once each time the shop's newest order falls on a new day, because their
    /// recency has changed.
    /// </summary>
    /// <returns>The number of customers marked.</returns>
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

    /// <summary>Returns the state of the imported changes, which wait five minutes at most for the end.</summary>
    public async Task<ImportState> ReadImportStateAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select oldest <= now() - interval '5 minutes' or not {ArrivingHistoryStore.IsArriving}
            from (select min(imported_at) as oldest from changed_customers) imported where oldest is not null
            """;

        return await database.ExecuteScalarAsync<bool?>(Sql, null, cancellation) switch
        {
            null => ImportState.None,
            false => ImportState.Arriving,
            true => ImportState.Ended,
        };
    }

    /// <summary>Returns whether any imported change is missing from the profiles.</summary>
    public Task<bool> IsAnyImportedAsync(CancellationToken cancellation) => database.ExecuteScalarAsync<bool>(
        "select max(imported_at) is not null from changed_customers", null, cancellation);

    /// <summary>Returns the number of customers and the number of profiles waiting for an update.</summary>
    public async Task<ProfileBacklog> ReadBacklogAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select (select count(*) from customers) as customers,
                   (select count(distinct customer_id) from changed_customers where not visit) as waiting
            """;

        return await database.QuerySingleAsync<ProfileBacklog>(Sql, null, cancellation);
    }
}
