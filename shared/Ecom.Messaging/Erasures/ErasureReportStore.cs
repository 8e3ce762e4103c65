using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Contracts.Privacy;
using Ecom.Hosting;
using Ecom.Shops.Privacy;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Messaging.Erasures;

/// <summary>Tells ingestion how far an erasure is, and keeps it in <c>open_erasures</c> until it is final.</summary>
internal sealed class ErasureReportStore(
    NpgsqlDataSource database,
    ErasedIds erased,
    IErasureStore store,
    Outbox outbox,
    PersonalData personal,
    IOptions<PrivacyOptions> privacy,
    ServiceIdentity identity,
    TimeProvider clock,
    IErasureDetails? details = null)
{
    private const string Close = "delete from open_erasures where id_hash = @IdHash";

    private const string Keep = """
        insert into open_erasures values (@IdHash, @person, @json)
        on conflict (id_hash) do update set status = @json
        """;

    private readonly DataCipher _cipher = new(privacy.Value, "ecom open erasures");

    /// <summary>Publishes the status of a customer's erasure, unless it equals the one that was reported.</summary>
    public async Task ReportAsync(string customerId, string? reported, CancellationToken cancellation)
    {
        var (now, none) = (clock.GetUtcNow(), DateTimeOffset.UnixEpoch);
        var own = await erased.ReadStatusAsync(database, store.ToStoredId(customerId), cancellation);
        var status = details is null ? own : await details.AddAsync(own, new(customerId, none, none), cancellation);
        var json = JsonSerializer.Serialize(
            new { status.FinishedAt, status.RequestedAt, status.Destinations, status.LegalHold, status.CaseHold },
            JsonSerializerOptions.Web);
        if (json == reported)
        {
            return;
        }

        var report = new ErasureReported
        {
            EventId = Guid.CreateVersion7(now),
            Service = identity.Name,
            CustomerHash = BuyerIds.Hash(personal, customerId),
            IdHash = personal.Hash(PersonalKind.Customer, customerId),
            RequestedAt = own.RequestedAt ?? none,
            ReportedAt = now,
            IsFinal = status.CaseHold is null && (status.Destinations ?? []).All(one => one.FinishedAt is not null),
            Status = JsonElement.Parse(json),
        };
        var row = new { report.IdHash, person = _cipher.Encrypt(Encoding.UTF8.GetBytes(customerId)), json };
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await connection.ExecuteAsync(report.IsFinal ? Close : Keep, row, cancellation);
        await outbox.AddAsync(connection, [new OutboxMessage(report.EventId, report)], cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Reports each open erasure whose status has changed.</summary>
    public async Task ReportChangesAsync(CancellationToken cancellation)
    {
        foreach (var (hash, person, status) in await database.QueryAsync<(string, byte[], string)>(
            "select id_hash, person, status from open_erasures", null, cancellation))
        {
            try
            {
                await ReportAsync(Encoding.UTF8.GetString(_cipher.Decrypt(person)), status, cancellation);
            }
            catch (CryptographicException)
            {
                // The register says that the request was made with another key.
                await database.ExecuteAsync(Close, new { IdHash = hash }, cancellation);
            }
        }
    }
}
