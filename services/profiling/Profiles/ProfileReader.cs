using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Predictions;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Profiles;

/// <summary>Reads a profile that is not in the cache.</summary>
internal sealed class ProfileReader(NpgsqlDataSource database, InterestStore interests)
{
    /// <summary>
    /// Computes a profile for a request and marks it for a refresh. Only a refresh writes to the cache, so that a newer
    /// profile is never overwritten.
    /// </summary>
    /// <returns>Null for an unknown customer.</returns>
    public async Task<CustomerProfile?> FindAsync(string customerId, CancellationToken cancellation)
    {
        const string RequestRefresh = """
            insert into changed_customers (customer_id, live, visit)
            select @customerId, false, false
            where not exists (select from changed_customers where customer_id = @customerId)
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var interestsById = await interests.ReadAsync(connection, [customerId], cancellation);
        var found = await ProfileTableStore.FindAsync(connection, customerId, interestsById, cancellation);
        if (found is not null)
        {
            await connection.ExecuteAsync(RequestRefresh, new { customerId }, cancellation);
            found = found with
            {
                Predictions = (await ScoredCustomerStore.FindAsync(connection, [customerId], cancellation))
                    .SingleOrDefault(),
            };
        }

        return found;
    }
}
