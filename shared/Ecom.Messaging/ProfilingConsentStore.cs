using Ecom.Contracts.Customers;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Messaging;

/// <summary>
/// Keeps each customer's newest consent to profiling in a service's table <c>profiling_consents</c>. Duplicates and
/// message order do not matter.
/// </summary>
public abstract class ProfilingConsentStore
{
    /// <summary>Whether an inserted row replaces the row <c>c</c>. An objection wins a tie.</summary>
    protected const string IsNewer = "excluded.at > c.at or (excluded.at = c.at and not excluded.granted)";

    private readonly ErasedIds _erased;
    private readonly MessageBatcher<Row> _batcher;
    private readonly string _upsert;

    /// <param name="column">The table's column for the customer's id.</param>
    /// <param name="onConflict">The clause that ends an insert into the table <c>c</c>.</param>
    protected ProfilingConsentStore(NpgsqlDataSource database, ErasedIds erased, string column, string onConflict)
    {
        (Database, _erased) = (database, erased);
        _batcher = new(maxMessages: 256, WriteAsync);
        _upsert = $"""
            insert into profiling_consents as c ({column}, granted, at)
            select distinct on (customer) * from unnest(@Customers, @Granted, @At) as stated (customer, granted, at)
            order by customer, at desc, granted
            {onConflict}
            """;
    }

    protected NpgsqlDataSource Database { get; }

    /// <summary>Returns whether a consent is one that this table keeps.</summary>
    public static bool IsAboutProfiling(Consent consent) => consent.Purpose == "profiling";

    /// <summary>Stores the message's consents to profiling.</summary>
    public Task RecordAsync(CustomerIdentified message, CancellationToken cancellation) => Task.WhenAll(
        message.Consents.Where(IsAboutProfiling)
            .Select(one => _batcher.WriteAsync(new Row(message.CustomerId, one.Granted, one.At), cancellation)));

    /// <summary>Blocks erasures and merges until the transaction ends.</summary>
    protected virtual Task LockAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        ErasureLock.ShareAsync(connection, cancellation);

    /// <summary>Returns the form in which the service records an erased customer's id.</summary>
    protected virtual string ToStoredId(string customerId) => customerId;

    private async Task WriteAsync(IReadOnlyList<Row> group, CancellationToken cancellation)
    {
        await using var connection = await Database.OpenTransactionAsync(cancellation);
        await LockAsync(connection, cancellation);
        var merged = await MergedCustomers.FindAsync(connection, group.Select(row => row.Customer), cancellation);
        group = [.. group.Select(row => row with { Customer = merged.GetValueOrDefault(row.Customer, row.Customer) })];
        var erased = await _erased.FindAsync(connection, group.Select(row => ToStoredId(row.Customer)), cancellation);
        var rows = group.Where(row => !erased.Contains(ToStoredId(row.Customer))).ToArray();
        var columns = new
        {
            Customers = Array.ConvertAll(rows, row => row.Customer),
            Granted = Array.ConvertAll(rows, row => row.Granted),
            At = Array.ConvertAll(rows, row => row.At.UtcDateTime),
        };
        await connection.ExecuteAsync(_upsert, columns, cancellation);
        await connection.CommitAsync(cancellation);
    }

    private sealed record Row(string Customer, bool Granted, DateTimeOffset At);
}
