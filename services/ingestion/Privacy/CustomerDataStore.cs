using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Customers;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Imports;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.RawLog;
using Ecom.Ingestion.Undo;
using Ecom.Messaging;
using Ecom.Storage.Audit;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Privacy;

/// <summary>Exports and erases everything that this service stores about a customer.</summary>
/// <remarks>On a shared browser, only the anonymous events within the customer's periods are theirs.</remarks>
internal sealed class CustomerDataStore(
    NpgsqlDataSource database,
    Outbox outbox,
    ErasedIds erased,
    ImportPrivacyStore uploads,
    PersonScopeStore scopes,
    CustomerKeyStore keys,
    ContactStore contacts,
    MergeStore merges,
    DeliveryStore deliveries,
    ErasedOrderStore erasedOrders,
    RequestStore requests) : IBuyerErasure
{
    // The first condition is for the index.
    private const string IsCandidate = """
        hashtext(coalesce(customer_id, anonymous_id)) = any(array(select hashtext(unnest(@browsers || @customerId))))
        and (customer_id = @customerId or (customer_id is null and anonymous_id = any(@browsers)))
        """;

    // A refund, cancellation or dispute has the owner of its order or payment, and none if that is unknown.
    private const string OwnEvents = $"""
        candidates as materialized (select * from events where {IsCandidate}),
        own as materialized (
            select * from candidates e
            where customer_id is not null or anonymous_id <> all(@shared) or @customerId = case
                when kind in ('OrderRefunded', 'OrderCancelled', 'PaymentDisputed') and subject is not null then (
                    select coalesce(o.customer_id, visit_owner(o.anonymous_id, o.occurred_at, {PersonScope.Guest}))
                    from candidates o
                    where o.subject = e.subject
                        and o.kind = case e.kind when 'PaymentDisputed' then 'PaymentAttempted' else 'OrderPlaced' end
                    limit 1)
                else visit_owner(anonymous_id, occurred_at, {PersonScope.Guest}) end)
        """;

    private const string DeleteEvents = $"""
        with {OwnEvents}
        delete from events where {IsCandidate} and (position in (select position from own)) is true
        returning occurred_at
        """;

    private const string OwnRejections = $"""
        rejections
        where {IsCandidate} and (customer_id is not null or anonymous_id <> all(@shared)
            or visit_owner(anonymous_id, coalesce(occurred_at, received_at), {PersonScope.Guest}) = @customerId)
        """;

    private const string DeleteCustomer = $"""
        {MergedCustomers.Erase};
        delete from contact_details where customer_id = @customerId;
        delete from customer_keys where customer_id = @customerId;
        delete from pending_matches where customer_id = @customerId;
        delete from customer_activity where customer_id = any(@Ids || @Exclusive) and not is_expiring;
        delete from consents where customer_id = @customerId;
        delete from customers where customer_id = @customerId;
        delete from identities where customer_id = @customerId;
        delete from sign_ins where customer_id = @customerId;
        delete from shared_browsers where anonymous_id = any(@exclusive);
        """;

    /// <summary>Returns all data about the customer and audits that, or returns null if there is none.</summary>
    public async Task<CustomerResponse?> ExportAsync(string id, CancellationToken cancellation)
    {
        var export = await ReadAsync(await scopes.ReadAsync(new PersonKey(id), cancellation), cancellation);
        if (export is not null)
        {
            await using var connection = await database.OpenConnectionAsync(cancellation);
            await connection.AuditAsync(
                $"customer:{export.CustomerId}", null, new { Events = export.Events.Count }, cancellation);
        }

        return export;
    }

    /// <summary>Returns all data about the person, or null if there is none.</summary>
    public async Task<CustomerResponse?> ReadAsync(PersonScope scope, CancellationToken cancellation)
    {
        const string Events = $"""
            with {OwnEvents}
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

        scope = scope with
        {
            Exclusive = [.. scope.Exclusive.Except(scope.EverShared)],
            Shared = [.. scope.Shared.Union(scope.EverShared)],
        };
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var events = await connection.QueryLogAsync<ExportedEvent>(Events, scope, cancellation);
        var rows = await uploads.ExportAsync(connection, scope.Person, scope.Exclusive, cancellation);
        var master = await connection.QuerySingleOrDefaultAsync<ExportedCustomer>(Customer, scope, cancellation);
        var consents = await connection.QueryAsync<Consent>(Consents, scope, cancellation);
        var (found, related) = await FindRelatedAsync(connection, scope, cancellation);
        var rejected = await connection.QueryLogAsync<ExportedRejection>(
            $"select {ExportedRejection.Columns} from {OwnRejections} order by received_at", scope, cancellation);
        rejected = [.. rejected.Union(await related.ReadRejectionsAsync(connection, cancellation))];
        events.AddRange(await related.ReadDisputesAsync(connection, cancellation));
        var bodies = await deliveries.ExportAsync(connection, found, cancellation);
        var orders = await OrderStore.ExportAsync(connection, scope, cancellation);
        var browsers = scope.KnownBrowsers;
        return master is null
            && bodies.Count + events.Count + browsers.Length + rows.Count + orders.Count + rejected.Count == 0
            ? null
            : new CustomerResponse(
                scope.Person.CustomerId, scope.Person.GetFormerIds(), HashedKeys.From(scope.Person), rows, master,
                consents, bodies, browsers, orders, rejected, events.ConvertAll(one => one.ToJson()),
                (await contacts.ReadAsync(connection, [scope.CustomerId], shipping: true, cancellation))
                    .FirstOrDefault());
    }

    public async Task EraseBuyerAsync(DeliveryOwner buyer, CancellationToken cancellation)
    {
        foreach (var id in buyer.GetIds())
        {
            // The named account is erased first, so an account that still has its address is another one.
            if (buyer.Account is null || id == buyer.Account || !await HasAccountAsync(id))
            {
                var key = new PersonKey(id) { IsCustomer = true, Address = buyer.Email };
                await EraseAsync(key, null, isFollowUp: false, cancellation);
            }
        }

        async Task<bool> HasAccountAsync(string derivedId)
        {
            await using var connection = await database.OpenConnectionAsync(cancellation);
            var key = keys.GetOwnKeys([derivedId]).Single().Key;
            return (await CustomerKeyStore.FindHoldersAsync(connection, key, cancellation)).Accounts.Length > 0;
        }
    }

    /// <summary>Erases a customer, whom perhaps only the other services know.</summary>
    public Task<Erasure> EraseAsync(string id, CancellationToken cancellation) =>
        EraseAsync(new PersonKey(id) { IsCustomer = true }, null, isFollowUp: false, cancellation);

    /// <summary>
    /// Deletes the person's data, records the hashed ids, registers the request and notifies the other services, all in
    /// one transaction.
    /// </summary>
    public async Task<Erasure> EraseAsync(
        PersonKey key, DateTimeOffset? receivedAt, bool isFollowUp, CancellationToken cancellation)
    {
        await merges.MatchAsync([(key.Id, false)], cancellation);
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);

        var request = await requests.CreateAsync(connection, PrivacyRequest.Erasure, receivedAt, cancellation);
        var scope = await scopes.FindAsync(connection, key, cancellation);
        if (scope.IsOthersBrowser
            || (isFollowUp && (await erased.FindAsync(connection, [key.Id], cancellation)).Count == 0))
        {
            return new Erasure(request.Id, request.RequestedAt, 0, 0, 0);
        }

        await uploads.EraseAsync(connection, scope.Person, scope.Exclusive, cancellation);
        var (found, related) = await FindRelatedAsync(connection, scope, cancellation);
        await erasedOrders.AddAsync(connection, scope, related.Orders, cancellation);
        var more = await related.EraseAsync(connection, cancellation);
        await DeliveryStore.EraseAsync(connection, found, cancellation);
        var events = await connection.QueryLogAsync<DateTime>(DeleteEvents, scope, cancellation);
        var rejections = await connection.QueryLogAsync<int>(
            $"delete from {OwnRejections} returning 1", scope, cancellation);
        await OrderStore.EraseAsync(connection, scope, cancellation);
        await JournalStore.EraseAsync(connection, [.. scope.Ids, .. scope.Exclusive, .. scope.Shared], cancellation);
        await GuestStore.EraseAsync(connection, scope, cancellation);

        // An open period ends now, or after the last event if the sender's clock runs ahead.
        var end = events.Append(request.RequestedAt.UtcDateTime).Max().AddMilliseconds(1);
        var periods = await PersonScopeStore.FindPeriodsAsync(connection, scope, end, cancellation);
        var work = await ReadAddressesAsync(connection, key, scope, cancellation);
        await connection.ExecuteAsync(DeleteCustomer, scope, cancellation);
        scope = scope with { Person = scope.Person with { Ids = [.. scope.Ids.Union([key.Id])] } };
        await AnnounceAsync(connection, request with { IsFollowUp = isFollowUp }, scope, periods, work, cancellation);

        var browsers = scope.KnownBrowsers.Length - scope.Shared.Length;
        var deleted = new
        {
            Events = events.Count + more.Events, Rejections = rejections.Count + more.Rejections, Browsers = browsers,
        };
        await connection.AuditAsync($"customer:{scope.CustomerId}", deleted, null, cancellation);
        await connection.CommitAsync(cancellation);
        return new Erasure(request.Id, request.RequestedAt, deleted.Events, deleted.Rejections, browsers);
    }

    private static async Task<(long[] Deliveries, RelatedEventQuery Events)> FindRelatedAsync(
        NpgsqlConnection connection, PersonScope scope, CancellationToken cancellation)
    {
        const string Sql = $"""
            with {OwnEvents}
            select kind = 'OrderPlaced', subject from own
            where kind in ('OrderPlaced', 'PaymentAttempted', 'PaymentDisputed')
            """;

        var named = await connection.QueryLogAsync<(bool IsOrder, string Id)>(Sql, scope, cancellation);
        string[] payments = [.. named.Where(one => !one.IsOrder).Select(one => one.Id)];
        var orders = await OrderStore.ExportAsync(connection, scope, cancellation);
        var events = new RelatedEventQuery(
            [.. named.Where(one => one.IsOrder).Select(one => one.Id).Union(orders.Select(order => order.OrderId))],
            [.. payments.Union(orders.SelectMany(order => order.PaymentIds))])
        {
            Emails = scope.Hashes,
        };
        return (await DeliveryStore.FindAsync(connection, scope.Person.Hashes, orders, payments, cancellation), events);
    }

    private async Task<RequestWork> ReadAddressesAsync(
        NpgsqlConnection connection, PersonKey key, PersonScope scope, CancellationToken cancellation)
    {
        var stored = await contacts.ReadAsync(connection, [scope.CustomerId], shipping: false, cancellation);
        var emails = scope.Person.Keys.Where(one => one.Kind == CustomerKey.Email).SelectMany(one => one.Hashes);
        return new RequestWork([], [])
        {
            Addresses = [.. stored.Select(one => one.Email).Append(key.Address).OfType<string>().Distinct()],
            EmailHashes = [.. emails.Union(key.Address is null ? [] : key.Hashes)],
        };
    }

    private async Task AnnounceAsync(
        NpgsqlConnection connection,
        PrivacyRequest request,
        PersonScope scope,
        BrowserPeriod[] periods,
        RequestWork work,
        CancellationToken cancellation)
    {
        string[] recorded = [.. scope.Ids, .. scope.Person.Hashes, .. scope.Exclusive];
        await erased.RecordAsync(connection, recorded, cancellation);
        await erased.FinishAsync(connection, recorded, request.RequestedAt, cancellation);
        foreach (var period in periods)
        {
            await erased.RecordPeriodAsync(connection, period.AnonymousId, period.From, period.Until, cancellation);
        }

        // A service may not have seen the latest merge yet, so each id gets a message of its own.
        var messages = Array.ConvertAll(scope.Ids, id => new CustomerErased
        {
            EventId = id == scope.CustomerId ? request.Id : Guid.CreateVersion7(request.RequestedAt),
            CustomerId = id,
            AnonymousIds = scope.Exclusive,
            SharedBrowsers = periods,
            RequestedAt = request.RequestedAt,
            PartitionKey = id,
        });
        await outbox.AddAsync(
            connection, [.. messages.Select(one => new OutboxMessage(one.EventId, one))], cancellation);
        work = work with { Ids = scope.Ids, Messages = messages };
        await requests.AddAsync(connection, request with { Hashes = requests.GetHashes(scope) }, work, cancellation);
    }
}

/// <summary>The result of an erasure.</summary>
/// <param name="EventId">The id of the request in the register, and of its first CustomerErased message.</param>
/// <param name="RequestedAt">When the erasure was requested, in UTC.</param>
/// <param name="Events">The number of events deleted from the raw log.</param>
/// <param name="Rejections">The number of rejected events and lines deleted.</param>
/// <param name="Browsers">The number of browsers that belonged only to the customer.</param>
internal sealed record Erasure(Guid EventId, DateTimeOffset RequestedAt, int Events, int Rejections, int Browsers);

/// <summary>An event of the customer.</summary>
internal sealed record ExportedEvent
{
    public required Guid EventId { get; init; }

    public required string Kind { get; init; }

    public required DateTimeOffset OccurredAt { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>The contract message as JSON text.</summary>
    public required string Body { get; init; }

    public JsonElement ToJson() => JsonSerializer.SerializeToElement(
        new { EventId, Kind, OccurredAt, ReceivedAt, Body = JsonElement.Parse(LogBody.ToPublished(Kind, Body)) },
        JsonSerializerOptions.Web);
}

/// <summary>The customer's master data. Hashed values are omitted because they mean nothing to a reader.</summary>
internal sealed record ExportedCustomer
{
    public required string? Country { get; init; }

    public required string? Region { get; init; }

    public required string? City { get; init; }

    /// <summary>The four-digit year of birth.</summary>
    public required int? BirthYear { get; init; }

    public required string? Gender { get; init; }

    [JsonIgnore]
    public string TraitsJson { get; init; } = "{}";

    /// <summary>The shop's custom traits by name.</summary>
    public IReadOnlyDictionary<string, string> Traits =>
        JsonSerializer.Deserialize<Dictionary<string, string>>(TraitsJson)!;

    public required string? EmailDomain { get; init; }

    public required DateTimeOffset? RegisteredAt { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}
