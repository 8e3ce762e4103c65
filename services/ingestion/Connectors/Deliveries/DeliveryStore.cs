using System.Text;
using System.Text.Json;
using Ecom.Hosting.Http;
using Ecom.Import.Vendors;
using Ecom.Ingestion.Connectors.Protocols;
using Ecom.Ingestion.Customers;
using Ecom.Shops.Privacy;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>Queues webhooks and pulled objects in the table <c>connector_deliveries</c>.</summary>
internal sealed class DeliveryStore(
    NpgsqlDataSource database,
    IOptions<PrivacyOptions> privacy,
    PersonalData personal,
    ErasedIds erased,
    TimeProvider clock)
{
    private const int BatchSize = 200;
    private const int BatchBytes = 4 * BodyLimits.MiB;
    private const int MaxNameLength = 100;
    private const int MaxDetailLength = 1_000;

    private readonly DataCipher _cipher = new(privacy.Value, "ecom ingestion connector deliveries");

    /// <summary>Stores objects, except repeated ones. A load of history processes those again.</summary>
    /// <returns>The number of objects that were stored.</returns>
    public async Task<int> AddAsync(
        Connector connector, string source, IEnumerable<VendorItem> items, CancellationToken cancellation)
    {
        // The connector's row is written at most once a second, so that webhooks do not queue for it.
        const string Sql = """
            with seen as (
                update connectors set last_webhook_at = @now where connector_id = (
                    select connector_id from connectors
                    where connector_id = @Id and @source = 'webhook'
                        and (last_webhook_at > greatest(@now - interval '1 second', rejected_at)) is not true
                    for no key update skip locked))
            insert into connector_deliveries
                (connector_id, source, received_at, key, topic, subject, body, owners, state, detail, ids, parents)
            select connector_id, @source, @now, key, topic, subject, body, string_to_array(owners, ' '), state, detail,
                   string_to_array(ids, e'\n'), string_to_array(parents, e'\n')
            from connectors, unnest(@Keys, @Topics, @Subjects, @Bodies, @Owners, @States, @Details, @Ids, @Parents)
                with ordinality as item (key, topic, subject, body, owners, state, detail, ids, parents, number)
            where connector_id = @Id order by number
            on conflict (connector_id, key) do update
            set source = excluded.source, received_at = excluded.received_at, body = excluded.body,
                owners = excluded.owners, state = excluded.state, detail = excluded.detail,
                ids = excluded.ids, parents = excluded.parents
            where @source = 'history'
            """;

        var rows = items.Select(item => CreateRow(connector, item)).DistinctBy(row => row.Key).ToArray();
        var columns = new
        {
            connector.Id,
            source,
            now = clock.GetUtcNow(),
            Keys = Array.ConvertAll(rows, row => row.Key),
            Topics = Array.ConvertAll(rows, row => row.Topic),
            Subjects = Array.ConvertAll(rows, row => row.Subject),
            Bodies = Array.ConvertAll(rows, row => row.Body),
            Owners = Array.ConvertAll(rows, row => string.Join(' ', row.Owners)),
            States = Array.ConvertAll(rows, row => row.State),
            Details = Array.ConvertAll(rows, row => row.Detail),
            Ids = Array.ConvertAll(rows, row => Join(row.Links?.Ids)),
            Parents = Array.ConvertAll(rows, row => Join(row.Links?.Parents)),
        };
        return rows.Length == 0 ? 0 : await database.ExecuteAsync(Sql, columns, cancellation);

        static string Join(string[]? ids) => string.Join('\n', (ids ?? []).Select(id => Cut(id, MaxNameLength)));
    }

    /// <summary>Returns the oldest pending deliveries of a connector.</summary>
    public async Task<List<Delivery>> ReadPendingAsync(string id, CancellationToken cancellation)
    {
        const string Sql = """
            select delivery_id, source, topic, body, owners, received_at from (
                select *, sum(length(body)) over (order by delivery_id) - length(body) as bytes_before from (
                    select * from connector_deliveries where connector_id = @id and state = 'pending'
                    order by delivery_id limit @BatchSize) oldest) sized
            where bytes_before < @BatchBytes order by delivery_id
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var rows = await connection.QueryAsync<Row>(Sql, new { id, BatchSize, BatchBytes }, cancellation);
        var gone = await erased.FindAsync(connection, rows.SelectMany(row => row.Owners), cancellation);
        return rows.ConvertAll(row => new Delivery
        {
            Id = row.DeliveryId,
            Source = row.Source,
            Topic = row.Topic,
            Json = Decrypt(row.Body!),
            Owners = row.Owners,
            ReceivedAt = row.ReceivedAt,
            IsErased = row.Owners.Any(gone.Contains),
        });
    }

    public VendorObjectCache CreateCache(string id) => new(database, id);

    /// <summary>Stores the outcomes together with the objects, and resumes the deliveries that wait for them.</summary>
    public async Task FinishAsync(List<Delivery> deliveries, VendorObjectCache objects, CancellationToken cancellation)
    {
        const string Sql = """
            update connector_deliveries d
            set state = done.state, detail = nullif(done.detail, ''), waits_for = done.waits_for,
                body = case when keeps_body then body end, owners = case when keeps_body then owners else '{}' end
            from unnest(@Ids, @States, @Details, @WaitsFor, @KeepsBody)
                as done (delivery_id, state, detail, waits_for, keeps_body)
            where d.delivery_id = any(@Ids) and d.delivery_id = done.delivery_id and d.state = 'pending';

            update connector_deliveries set state = 'pending'
            where connector_id = @ConnectorId and state = 'waiting' and waits_for = any(@Keys);
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var columns = new
        {
            objects.ConnectorId,
            Keys = await objects.SaveAsync(connection, cancellation),
            Ids = deliveries.Select(one => one.Id).ToArray(),
            States = deliveries.Select(one => one.State).ToArray(),
            Details = deliveries.Select(one => Cut(string.Join(' ', one.Details.Distinct()), MaxDetailLength))
                .ToArray(),
            WaitsFor = deliveries.Select(one => one.WaitsFor).ToArray(),
            KeepsBody = deliveries.Select(KeepsBody).ToArray(),
        };
        await connection.ExecuteAsync(Sql, columns, cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Finds the stored bodies that name a customer, or refer to one of their orders or payments.</summary>
    public static async Task<long[]> FindAsync(
        NpgsqlConnection connection,
        string[] hashes,
        IReadOnlyList<OrderResponse> orders,
        IEnumerable<string> paymentIds,
        CancellationToken cancellation)
    {
        const string Sql = """
            with named as (
                select delivery_id, ids from connector_deliveries where owners && @hashes and body is not null)
            select delivery_id from named
            union
            select delivery_id from connector_deliveries
            where body is not null and parents && (@payments || array(
                select unnest(ids) from named
                union
                select connector_id || ' ' || key from connector_objects
                where key like 'order:%' and value = any(@numbers)))
            """;

        string[] numbers = [.. orders.Select(order => JsonSerializer.Serialize(order.OrderId))];
        string[] payments = [.. orders.SelectMany(order => order.PaymentIds).Union(paymentIds)];
        return [.. await connection.QueryAsync<long>(Sql, new { hashes, numbers, payments }, cancellation)];
    }

    /// <summary>Returns the stored bodies of deliveries.</summary>
    public async Task<List<ExportedDelivery>> ExportAsync(
        NpgsqlConnection connection, long[] found, CancellationToken cancellation)
    {
        const string Sql = """
            select topic, received_at, body from connector_deliveries
            where delivery_id = any(@found) and body is not null
            """;

        var rows = await connection.QueryAsync<Row>(Sql, new { found }, cancellation);
        return [.. rows.OrderBy(row => row.ReceivedAt)
            .Select(row => new ExportedDelivery(row.Topic, row.ReceivedAt, Decrypt(row.Body!)))
            .Where(delivery => delivery.Body.ValueKind != JsonValueKind.Undefined)];
    }

    /// <summary>Deletes the bodies of an erased customer's deliveries, in the open transaction.</summary>
    public static Task EraseAsync(NpgsqlConnection connection, long[] found, CancellationToken cancellation)
    {
        const string Sql = """
            update connector_deliveries
            set body = null, owners = '{}', ids = '{}', parents = '{}', subject = null,
                state = 'skipped', detail = 'The customer was erased.'
            where delivery_id = any(@found)
            """;

        return connection.ExecuteAsync(Sql, new { found }, cancellation);
    }

    // A pulled object can be pulled again, and an erasure may not find a body without an owner.
    private static bool KeepsBody(Delivery delivery) =>
        !delivery.IsErased && delivery is { State: States.Waiting or States.Failed }
            or { Owners.Length: > 0, Source: Sources.Webhook } or { Owners.Length: > 0, State: States.Skipped };

    private static string Cut(string text, int length) =>
        string.Concat(text.EnumerateRunes().Where(rune => !Rune.IsControl(rune)).Take(length));

    // Repeats are recognized by content. Shopify does not sign its delivery id, and WooCommerce's is not unique.
    private Row CreateRow(Connector connector, VendorItem item)
    {
        var protocol = connector.Protocol;
        var (kind, json) = (protocol.GetKind(item.Topic), item.Json);
        var body = json.ValueKind == JsonValueKind.Object ? json.GetRawText() : null;
        var key = personal.Hash(PersonalKind.Seal, $"delivery {item.Topic} {body}");
        var (state, detail) = protocol.FindFormatError(item.Topic) is { } error ? (States.Failed, error)
            : item.IsTest ? (States.Skipped, "This is a test, so it does not count.")
            : kind is null ? (States.Skipped, $"This topic is not used. You can remove it in {protocol.Vendor}.")
            : body is null ? (States.Failed, "The body is not a JSON object. Set the webhook's format to JSON.")
            : (States.Pending, null);
        var row = new Row { Key = key, Topic = Cut(item.Topic, MaxNameLength), State = state, Detail = detail };
        var subject = kind is ItemKind.Customer or ItemKind.DeletedCustomer ? null
            : json.Text("name") ?? json.Text("number") ?? json.Text("title") ?? json.Text("id");
        if (state != States.Pending)
        {
            return row;
        }

        var owners = DeliveryOwner.Find(kind, json).GetHashes(personal);
        return row with
        {
            Subject = subject is null ? null : Cut(subject, MaxNameLength),
            Body = _cipher.Encrypt(Encoding.UTF8.GetBytes(body!)),
            Owners = owners,
            Links = DeliveryLinks.Find(connector.Id, kind, json, owners.Length > 0),
        };
    }

    private JsonElement Decrypt(byte[] body) =>
        _cipher.TryDecrypt(body) is { } json ? JsonElement.Parse(json) : default;

    private sealed record Row
    {
        public long DeliveryId { get; init; }

        public string Key { get; init; } = "";

        public string Source { get; init; } = "";

        public string Topic { get; init; } = "";

        public string? Subject { get; init; }

        public byte[]? Body { get; init; }

        public string[] Owners { get; init; } = [];

        public DeliveryLinks? Links { get; init; }

        public DateTimeOffset ReceivedAt { get; init; }

        public string State { get; init; } = "";

        public string? Detail { get; init; }
    }
}

/// <summary>An object about the customer, as a connector received it.</summary>
internal sealed record ExportedDelivery(string Topic, DateTimeOffset ReceivedAt, JsonElement Body);
