using System.Collections.Concurrent;
using System.Text.Json;
using Ecom.Ingestion.Connectors.Protocols;
using Ecom.Ingestion.Connectors.Pulls;
using Ecom.Ingestion.Customers;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Connectors;

/// <summary>Stores connectors in the table <c>connectors</c>.</summary>
internal sealed class ConnectorStore(NpgsqlDataSource database, IOptions<PrivacyOptions> privacy, TimeProvider clock)
{
    private const string Select =
        "select connector_id, vendor, settings::text, secrets, pull::text, revision, screened_from from connectors";

    private readonly DataCipher _cipher = new(privacy.Value, "ecom ingestion connector secrets");
    private readonly ConcurrentDictionary<string, DateTimeOffset> _rejectedAt = [];

    public async Task<Connector[]> ListAsync(CancellationToken cancellation) =>
        [.. (await database.QueryAsync<Row>($"{Select} order by connector_id", null, cancellation)).Select(Read)];

    public async Task<Connector?> FindAsync(string id, CancellationToken cancellation) =>
        await database.QuerySingleOrDefaultAsync<Row>($"{Select} where connector_id = @id", new { id }, cancellation)
            is { } row ? Read(row) : null;

    /// <summary>Returns false if the id is taken.</summary>
    public async Task<bool> AddAsync(Connector connector, CancellationToken cancellation)
    {
        const string Sql = """
            insert into connectors (connector_id, vendor, settings, secrets, pull, screened_from)
            values (@ConnectorId, @Vendor, @Settings::jsonb, @Secrets, @Pull::jsonb, @ScreenedFrom)
            on conflict do nothing
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(Sql, Write(connector), cancellation) == 0)
        {
            return false;
        }

        await connection.AuditAsync($"connector:{connector.Id}", null, Describe(connector, connector), cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Changes a connector, or deletes it if the function returns null.</summary>
    /// <returns>False if there is no such connector.</returns>
    public async Task<bool> ChangeAsync(string id, Func<Connector, Connector?> change, CancellationToken cancellation)
    {
        const string Update = """
            update connectors
            set settings = @Settings::jsonb, secrets = @Secrets, pull = @Pull::jsonb, revision = revision + 1
            where connector_id = @ConnectorId
            """;
        const string Delete = "delete from connectors where connector_id = @ConnectorId";

        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.QuerySingleOrDefaultAsync<Row>(
            $"{Select} where connector_id = @id for no key update", new { id }, cancellation) is not { } row)
        {
            return false;
        }

        var before = Read(row);
        var after = change(before);
        await connection.ExecuteAsync(after is null ? Delete : Update, Write(after ?? before), cancellation);
        await connection.AuditAsync($"connector:{id}", Describe(before, before), Describe(after, before), cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Saves the progress of a pull, unless the connector has changed since it was read.</summary>
    public Task SavePullAsync(Connector connector, PullState pull, CancellationToken cancellation) =>
        database.ExecuteAsync(
            "update connectors set pull = @pull::jsonb where connector_id = @Id and revision = @Revision",
            new { connector.Id, connector.Revision, pull = JsonSerializer.Serialize(pull) },
            cancellation);

    /// <summary>Records why a webhook was rejected. Anyone can cause this, so it writes once a second.</summary>
    public async Task RecordRejectionAsync(string id, string reason, CancellationToken cancellation)
    {
        const string Sql = "update connectors set rejected_at = @now, rejection = @reason where connector_id = @id";

        var now = clock.GetUtcNow();
        if (now >= _rejectedAt.GetValueOrDefault(id).AddSeconds(1))
        {
            _rejectedAt[id] = now;
            await database.ExecuteAsync(Sql, new { id, now, reason }, cancellation);
        }
    }

    public async Task<ConnectorActivity> ReadActivityAsync(string id, CancellationToken cancellation)
    {
        const string Sql = """
            select last_webhook_at, rejected_at, rejection, d.*, (
                select detail from order_holds
                where connector_id = @id and next_at is not null and failures > 0 limit 1) as hold_error
            from connectors, (
                select count(*) filter (where state = 'pending') as pending,
                       count(*) filter (where state = 'failed') as failed
                from connector_deliveries where connector_id = @id and state in ('pending', 'failed')) d
            where connector_id = @id
            """;

        return await database.QuerySingleOrDefaultAsync<ConnectorActivity>(Sql, new { id }, cancellation) ?? new();
    }

    private static object? Describe(Connector? connector, Connector before)
    {
        static string Mask(string? secret, string? previous) =>
            secret is null ? "none" : secret == previous ? "set" : "changed";
        return connector is null ? null : new
        {
            Vendor = connector.Protocol.Name,
            connector.Settings.Url,
            connector.Settings.Paused,
            CashOnDelivery = !connector.Settings.WaitsForShipping,
            connector.Settings.HoldOrders,
            WebhookSecret = Mask(connector.Secrets.WebhookSecret, before.Secrets.WebhookSecret),
            ApiSecret = Mask(connector.Secrets.ApiSecret, before.Secrets.ApiSecret),
        };
    }

    private Row Write(Connector connector) => new(
        connector.Id,
        connector.Protocol.Name,
        JsonSerializer.Serialize(connector.Settings),
        _cipher.Encrypt(JsonSerializer.SerializeToUtf8Bytes(connector.Secrets)),
        JsonSerializer.Serialize(connector.Pull),
        connector.Revision,
        connector.ScreenedFrom.UtcDateTime);

    private Connector Read(Row row) => new(row.ConnectorId, VendorProtocol.Find(row.Vendor)!)
    {
        Settings = JsonSerializer.Deserialize<ConnectorSettings>(row.Settings)!,
        Secrets = Decrypt(row.Secrets),
        Pull = JsonSerializer.Deserialize<PullState>(row.Pull)!,
        Revision = row.Revision,
        ScreenedFrom = row.ScreenedFrom,
    };

    // After a change of Privacy:HashKey, a connector asks for its secrets again.
    private ConnectorSecrets Decrypt(byte[] secrets) =>
        _cipher.TryDecrypt(secrets) is { } json ? JsonSerializer.Deserialize<ConnectorSecrets>(json)! : new();

    private sealed record Row(
        string ConnectorId, string Vendor, string Settings, byte[] Secrets, string Pull, long Revision,
        DateTime ScreenedFrom);
}

/// <summary>What a connector has received.</summary>
internal sealed record ConnectorActivity
{
    public DateTimeOffset? LastWebhookAt { get; init; }

    public DateTimeOffset? RejectedAt { get; init; }

    public string? Rejection { get; init; }

    public string? HoldError { get; init; }

    public long Pending { get; init; }

    public long Failed { get; init; }
}
