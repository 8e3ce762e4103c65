using Ecom.Contracts.Customers;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Privacy;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>Everything that this service holds about one customer: to give it out, and to forget it.</summary>
/// <remarks>
/// A browser counts as the customer's own if it is linked to no other customer; only then do its anonymous events go
/// with the customer.
/// </remarks>
internal sealed class CustomerData(NpgsqlDataSource database, Outbox outbox, ErasedIds erased, TimeProvider clock)
{
    // The first condition is for the index.
    private const string IsOwn = """
        hashtext(coalesce(customer_id, anonymous_id)) = any(array(select hashtext(unnest(@browsers || @customerId))))
        and (customer_id = @customerId or (customer_id is null and anonymous_id = any(@browsers)))
        """;

    /// <summary>All there is; null if there is nothing.</summary>
    public async Task<CustomerExport?> ExportAsync(string customerId, CancellationToken cancellation)
    {
        const string Events = $"""
            with own as materialized (select * from events where {IsOwn})
            select event_id, kind, occurred_at, received_at, body from own order by transaction_id, position
            """;
        const string Customer = """
            select country, region, city, birth_year, gender, traits::text as traits_json, email_domain, registered_at,
                   changed_at
            from customers where customer_id = @customerId
            """;
        const string Consents = """
            select purpose, granted, at, source from consents where customer_id = @customerId order by purpose
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var browsers = await FindOwnBrowsersAsync(connection, customerId, cancellation);
        var events = await connection.QueryLogAsync<ExportedEvent>(Events, new { customerId, browsers }, cancellation);
        var master = await connection.QuerySingleOrDefaultAsync<ExportedCustomer>(
            Customer, new { customerId }, cancellation);
        var consents = await connection.QueryAsync<Consent>(Consents, new { customerId }, cancellation);
        return master is null && events.Count == 0 && browsers.Length == 0
            ? null
            : new CustomerExport(customerId, master, consents, browsers, events);
    }

    /// <summary>Deletes, remembers the hashed ids, and tells every other service, all in one transaction.</summary>
    public async Task<Erasure> EraseAsync(string customerId, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);

        var browsers = await FindOwnBrowsersAsync(connection, customerId, cancellation);
        var parameters = new { customerId, browsers };
        Task<int> DeleteAsync(string sql) => connection.ExecuteAsync(sql, parameters, cancellation);
        async Task<int> DeleteOwnAsync(string table) => (await connection.QueryLogAsync<int>(
            $"delete from {table} where {IsOwn} returning 1", parameters, cancellation)).Count;
        var events = await DeleteOwnAsync("events");
        var rejections = await DeleteOwnAsync("rejections");
        await DeleteAsync("delete from consents where customer_id = @customerId");
        await DeleteAsync("delete from customers where customer_id = @customerId");
        await DeleteAsync("delete from identities where customer_id = @customerId");
        await erased.RememberAsync(connection, [customerId, .. browsers], cancellation);

        var at = clock.GetUtcNow();
        var message = new CustomerErased
        {
            EventId = Guid.CreateVersion7(at),
            CustomerId = customerId,
            AnonymousIds = browsers,
            RequestedAt = at,
            PartitionKey = customerId,
        };
        await outbox.AddAsync(connection, [new OutboxMessage(message.EventId, message)], cancellation);
        await transaction.CommitAsync(cancellation);
        return new Erasure(message.EventId, at, events, rejections, browsers.Length);
    }

    private static async Task<string[]> FindOwnBrowsersAsync(
        NpgsqlConnection connection, string customerId, CancellationToken cancellation)
    {
        const string Sql = """
            select anonymous_id from identities mine
            where customer_id = @customerId and not exists (
                select from identities other
                where other.anonymous_id = mine.anonymous_id and other.customer_id <> @customerId)
            order by anonymous_id
            """;

        return [.. await connection.QueryAsync<string>(Sql, new { customerId }, cancellation)];
    }
}

/// <summary>What was erased.</summary>
/// <param name="EventId">Id of the CustomerErased message that tells the other services.</param>
/// <param name="RequestedAt">When, UTC.</param>
/// <param name="Events">Rows deleted from the raw log.</param>
/// <param name="Rejections">Rejected events and lines deleted.</param>
/// <param name="Browsers">Browsers that belonged to the customer alone.</param>
internal sealed record Erasure(Guid EventId, DateTimeOffset RequestedAt, int Events, int Rejections, int Browsers);

/// <summary>Everything held about a customer.</summary>
internal sealed record CustomerExport(
    string CustomerId,
    ExportedCustomer? Customer,
    IReadOnlyList<Consent> Consents,
    IReadOnlyList<string> AnonymousIds,
    IReadOnlyList<ExportedEvent> Events);

/// <summary>An event of the customer.</summary>
internal sealed record ExportedEvent
{
    public required Guid EventId { get; init; }

    public required string Kind { get; init; }

    public required DateTimeOffset OccurredAt { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>The contract message as JSON text.</summary>
    public required string Body { get; init; }
}
