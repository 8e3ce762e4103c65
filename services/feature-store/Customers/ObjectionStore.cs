using System.Runtime.CompilerServices;
using Ecom.Features;
using Ecom.FeatureStore.Events;
using Ecom.Messaging;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Customers;

/// <summary>Keeps customers who object to profiling out of training data: table <c>profiling_consents</c>.</summary>
internal sealed class ObjectionStore(NpgsqlDataSource database, ErasedIds erased)
    : ProfilingConsentStore(database, erased, "customer", KeepNewest)
{
    /// <summary>Ends an insert into the table <c>c</c>.</summary>
    public const string KeepNewest = $"""
        on conflict (customer) do update set granted = excluded.granted, at = excluded.at
        where {IsNewer}
        """;

    /// <summary>Filters out the rows of customers who object and of their browsers.</summary>
    public async IAsyncEnumerable<TRow> FilterAsync<TRow>(
        IAsyncEnumerable<TRow> rows,
        Func<TRow, (string? Customer, string? Browser)> getOwner,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        var customers = await ReadExcludedAsync(EntityKind.Customer, cancellation);
        var browsers = await ReadExcludedAsync(EntityKind.Visitor, cancellation);
        await foreach (var row in rows.WithCancellation(cancellation))
        {
            var (customer, browser) = getOwner(row);
            if (customer is null ? browser is null || !browsers.Contains(browser) : !customers.Contains(customer))
            {
                yield return row;
            }
        }
    }

    /// <summary>
    /// Returns the ids to exclude from training rows. Other entity kinds are aggregates or serve fraud prevention.
    /// </summary>
    public async Task<HashSet<string>> ReadExcludedAsync(EntityKind kind, CancellationToken cancellation)
    {
        const string Customers = "select customer from profiling_consents where not granted";
        const string Browsers = $"""
            select distinct anonymous from shop_events where customer in ({Customers}) and anonymous is not null
            """;
        const string Sessions = $"""
            select session from shop_events where customer in ({Customers}) and session is not null
            union
            select session from shop_events where customer is null and anonymous in ({Browsers}) and session is not null
            """;

        var sql = kind switch
        {
            EntityKind.Customer => Customers,
            EntityKind.Visitor => Browsers,
            EntityKind.Session => Sessions,
            _ => null,
        };
        return sql is null ? [] : [.. await Database.QueryAsync<string>(sql, null, cancellation, timeoutSeconds: 0)];
    }

    protected override Task LockAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        WriterLockStore.ShareAsync(connection, cancellation);
}
