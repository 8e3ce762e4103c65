using System.Text.Json;
using Ecom.Api;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Privacy;

/// <summary>Keeps the confirmed frauds of erased people for a limited time.</summary>
internal sealed class LegalHoldStore(
    NpgsqlDataSource database,
    PersonalData personal,
    CaseHoldStore caseHolds,
    IOptions<FraudOptions> options,
    TimeProvider clock) : IErasureDetails
{
    /// <summary>The reason of a list entry that outlasts an erasure. A partial index has the same text.</summary>
    public const string KeptEntry = "Kept after an erasure.";

    private readonly LegalHoldOptions _options = options.Value.LegalHold;

    public IReadOnlyList<string> Tables => ["erased_ids"];

    /// <summary>When a hold that starts now ends.</summary>
    public DateTimeOffset NextExpiry => clock.GetUtcNow().AddDays(_options.Days);

    /// <summary>Keeps the frauds among a person's payments, in the transaction of the erasure.</summary>
    /// <param name="connection">The connection.</param>
    /// <param name="holdId">The id of the hold.</param>
    /// <param name="ids">The person's customer and browser ids.</param>
    /// <param name="payments">Their payments.</param>
    /// <param name="unshared">The identifiers that nobody else has used.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task CreateAsync(
        NpgsqlConnection connection,
        Guid holdId,
        string[] ids,
        string[] payments,
        string[] unshared,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into legal_holds (hold_id, reason, payments, created_at, expires_at)
            values (@holdId, @Reason, @json::jsonb, @now, @NextExpiry);
            insert into legal_hold_keys (hold_id, kind, key)
            select @holdId, kind, key from unnest(@kinds, @keys) as held (kind, key) where key is not null
            on conflict do nothing
            """;

        var frauds = await ReadFraudsAsync(connection, payments, cancellation);
        if (frauds.Count == 0)
        {
            return;
        }

        // A shared device or phone number may be a kiosk or a placeholder. The account's address counts even if the
        // fraudulent payment was sent without it.
        var all = await PaymentReader.ReadManyAsync(connection, payments, cancellation);
        var held = all.IntersectBy(frauds.Select(fraud => fraud.PaymentId), one => one.PaymentId).ToArray();
        (string Kind, string? Key)[] keys =
        [
            .. ids.Select(id => ("id", LegalHoldQuery.HashId(personal, id))),
            .. all.Select(one => ("email", one.MailboxHash ?? one.EmailHash)),
            .. held.Select(one => ("card", one.CardHash)),
            .. held.Select(one => one.PhoneHash).Intersect(unshared).Select(phone => ("phone", phone)),
            .. held.Select(one => one.Source.DeviceId).Intersect(unshared)
                .Select(device => ("device", LegalHoldQuery.HashDevice(personal, device))),
        ];
        var arguments = new
        {
            holdId,
            _options.Reason,
            json = JsonSerializer.Serialize(frauds, JsonSerializerOptions.Web),
            now = clock.GetUtcNow(),
            NextExpiry,
            kinds = Array.ConvertAll(keys, one => one.Kind),
            keys = Array.ConvertAll(keys, one => one.Key),
        };
        await connection.ExecuteAsync(Sql, arguments, cancellation);
    }

    public async Task<ErasureStatus> AddAsync(ErasureStatus status, DataSubject subject, CancellationToken cancellation)
    {
        var caseHold = await caseHolds.FindAsync(subject.Id, cancellation);
        var holds = await FindAsync(subject, cancellation);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var payments = await PersonQuery.FindPaymentsAsync(connection, subject, cancellation);
        var frauds = await ReadFraudsAsync(connection, payments, cancellation);
        var open = await CaseHoldStore.FindOpenAsync(connection, subject.Id, payments, cancellation);
        return (caseHold is null ? status : new ErasureStatus(FinishedAt: null)) with
        {
            CaseHold = caseHold,
            ExpectedCaseHold = caseHolds.Preview(open),
            LegalHold = holds is [var last, ..]
                ? new LegalHold(last.Until, last.Reason, holds.Sum(hold => hold.Payments.Count))
                : null,
            ExpectedHold = frauds.Count > 0 ? new LegalHold(NextExpiry, _options.Reason, frauds.Count) : null,
            OpenCases = open.Ids.Length,
        };
    }

    /// <summary>Returns a person's holds, the last to expire first.</summary>
    public Task<IReadOnlyList<LegalHoldRecord>> FindAsync(DataSubject subject, CancellationToken cancellation) =>
        ListAsync(new([subject.Id, .. subject.AnonymousIds], []), 0, int.MaxValue, cancellation);

    /// <summary>Returns a page of holds, the last to expire first.</summary>
    public async Task<IReadOnlyList<LegalHoldRecord>> ListAsync(
        LegalHoldFilter filter, int offset, int limit, CancellationToken cancellation)
    {
        var (matching, keys) = Match(filter);
        var rows = await database
            .QueryAsync<(Guid Id, string Reason, DateTime At, DateTime Until, string[] Kinds, string Json)>(
                $"""
                select hold_id, reason, created_at, expires_at,
                    array(select distinct kind from legal_hold_keys where hold_id = h.hold_id order by 1),
                    payments::text
                {matching} order by expires_at desc, hold_id offset @offset limit @limit
                """,
                new { keys, now = clock.GetUtcNow(), offset, limit },
                cancellation);
        return rows.ConvertAll(row => new LegalHoldRecord(
            row.Id, row.Reason, row.At, row.Until, row.Kinds, DecisionRow.Parse<HeldPayment[]>(row.Json)!));
    }

    public Task<long> CountAsync(LegalHoldFilter filter, CancellationToken cancellation)
    {
        var (matching, keys) = Match(filter);
        return database.ExecuteScalarAsync<long>(
            $"select count(*) {matching}", new { keys, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Deletes a hold before it expires. Returns false if there is none.</summary>
    public async Task<bool> ReleaseAsync(Guid holdId, CancellationToken cancellation)
    {
        const string Sql = "delete from legal_holds where hold_id = @holdId returning expires_at";

        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteScalarAsync<DateTime?>(Sql, new { holdId }, cancellation) is not { } until)
        {
            return false;
        }

        await connection.AuditAsync($"legal-hold:{holdId}", new { until }, null, cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    public Task DeleteExpiredAsync(CancellationToken cancellation) => database.ExecuteAsync(
        $"""
        delete from legal_holds where expires_at <= @now;
        delete from list_entries where reason = '{KeptEntry}' and expires_at <= @now
        """,
        new { now = clock.GetUtcNow() },
        cancellation);

    private (string Sql, string?[] Keys) Match(LegalHoldFilter filter)
    {
        const string Current = "from legal_holds h where expires_at > @now";
        const string Keyed = "and hold_id = any(array(select hold_id from legal_hold_keys where key = any(@keys)))";

        string?[] keys =
        [
            .. filter.Ids.Select(id => LegalHoldQuery.HashId(personal, id)),
            .. filter.Identifiers,
            .. filter.Identifiers.Select(device => LegalHoldQuery.HashDevice(personal, device)),
        ];
        return (keys.Length == 0 ? Current : $"{Current} {Keyed}", keys);
    }

    private async Task<List<HeldPayment>> ReadFraudsAsync(
        NpgsqlConnection connection, string[] payments, CancellationToken cancellation)
    {
        const string Sql = $"""
            select payment_id, order_id, attempted_at, base_amount, decision, source as confirmed_by,
                known_at as confirmed_at, array(select jsonb_array_elements(d.reasons) ->> 'code') as reasons,
                (select c.position from alert_payments p join alerts using (alert_id) join cases c using (case_id)
                 where p.payment_id = d.payment_id) as case_number
            from decisions d
            cross join lateral (
                select fraud, source, known_at from labels where payment_id = d.payment_id
                order by {LabelStore.Newest} limit 1) as label
            where payment_id = any(@payments) and fraud
            order by attempted_at, payment_id
            """;

        return _options.Days == 0 ? [] : await connection.QueryAsync<HeldPayment>(Sql, new { payments }, cancellation);
    }
}

/// <summary>Selects the holds with any of the ids or identifiers, or all holds if there are none.</summary>
internal sealed record LegalHoldFilter(string[] Ids, string[] Identifiers);
