using Ecom.Contracts.Customers;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Messaging.Erasures;

/// <summary>Applies an erasure to the tables of identities, which every service has.</summary>
public static class ErasedPersonStore
{
    /// <summary>Records the person's ids and their periods on shared browsers, so that writers refuse them.</summary>
    public static async Task RecordAsync(
        this ErasedIds erased, NpgsqlConnection connection, CustomerErased person, CancellationToken cancellation)
    {
        await erased.RecordAsync(connection, [person.CustomerId, .. person.AnonymousIds], cancellation);
        foreach (var period in person.SharedBrowsers)
        {
            await erased.RecordPeriodAsync(connection, period.AnonymousId, period.From, period.Until, cancellation);
        }
    }

    /// <summary>Deletes the person's sign-ins and former ids.</summary>
    public static Task UnlinkAsync(NpgsqlConnection connection, CustomerErased person, CancellationToken cancellation)
    {
        const string Sql = $"""
            delete from sign_ins where customer_id = @customerId or anonymous_id = any(@browsers);
            {MergedCustomers.Erase}
            """;

        return connection.ExecuteAsync(
            Sql, new { customerId = person.CustomerId, browsers = person.AnonymousIds.ToArray() }, cancellation);
    }
}
