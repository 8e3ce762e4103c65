using System.Globalization;
using System.Text.Json;
using Ecom.Api;
using Ecom.Contracts.Customers;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Privacy;

/// <summary>Keeps the open cases of erased people, with their payments, until the team has decided them.</summary>
internal sealed class CaseHoldStore(NpgsqlDataSource database, IOptions<FraudOptions> options, TimeProvider clock)
{
    // The shortest month, so that the erasure still ends within the month that the law allows.
    private const int MaxDays = 28;
    private const string Reason = "An open fraud case is kept until it is decided.";

    // A case that was opened by hand has no key.
    private const string Cases = $"""
        select case_id, state, dedup_base, customer_id, device_id, closed_at from cases
        where case_id = any({PersonQuery.Cases} || array(
            select case_id from cases where dedup_base is null
                and device_id = any(array(select device_id from decisions where payment_id = any(@payments)))))
        """;

    private readonly int _days = Math.Min(MaxDays, options.Value.LegalHold.Days);

    /// <summary>Returns a person's open cases, and those of the person's payments that they are about.</summary>
    public static async Task<OpenCases> FindOpenAsync(
        NpgsqlConnection connection, string id, string[] payments, CancellationToken cancellation)
    {
        const string Sql = $"""
            with open as materialized ({Cases} and state in ('open', 'investigating'))
            select array(select case_id from open), array(
                select payment_id from decisions d
                where payment_id = any(@payments) and exists (
                    select from open
                    where (dedup_base is null and (customer_id = d.customer_id or device_id = d.device_id))
                        or case_id = (
                            select case_id from alert_payments p join alerts using (alert_id)
                            where p.payment_id = d.payment_id)))
            """;

        var (cases, kept) = await connection.QuerySingleAsync<(Guid[], string[])>(
            Sql, new { Id = id, payments }, cancellation);
        return new OpenCases(cases, kept);
    }

    /// <summary>Returns the hold that an erasure would start now, or null if it would start none.</summary>
    public LegalHold? Preview(OpenCases open) =>
        open.Ids is [] || _days == 0 ? null : new(clock.GetUtcNow().AddDays(_days), Reason, open.Payments.Length);

    /// <summary>Returns the hold that an erased person is under, or null.</summary>
    public async Task<LegalHold?> FindAsync(string id, CancellationToken cancellation)
    {
        var (until, payments) = await database.QuerySingleOrDefaultAsync<(DateTime?, int)>(
            "select expires_at, cardinality(payments) from case_holds where customer_id = @id order by 1 desc limit 1",
            new { id },
            cancellation);
        return until is null ? null : new LegalHold(until.Value, Reason, payments);
    }

    /// <summary>Starts, renews or ends the hold of an erasure, in its transaction.</summary>
    /// <returns>The hold's id and what it keeps, which is nothing if there is no hold.</returns>
    public async Task<(Guid HoldId, OpenCases Kept)> UpdateAsync(
        NpgsqlConnection connection, CustomerErased erasure, string[] payments, CancellationToken cancellation)
    {
        // The legal hold of the same id has the frauds among the kept payments. The verdict can change them.
        const string End = """
            with ended as (
                delete from case_holds where customer_id = @CustomerId and requested_at = @requestedAt
                returning hold_id, expires_at
            ), released as (
                delete from legal_holds where hold_id = (select hold_id from ended)
            )
            select expires_at from ended
            """;
        const string Start = """
            insert into case_holds values (@holdId, @CustomerId, @requestedAt, @json::jsonb, @Payments, @until);
            with told as (
                insert into case_notes (case_id, author, body, at)
                select id, 'erasure', @note, @now from unnest(@Ids) as id
                where 0 = (select count(*) from case_notes where case_id = id and body = @note)
                returning case_id)
            update cases set snoozed_until = null, snoozed_severity = null where case_id = any(array(table told))
            """;

        var (holdId, now, requestedAt) = (Guid.NewGuid(), clock.GetUtcNow(), erasure.RequestedAt.UtcDateTime);
        var endsAt = await connection.ExecuteScalarAsync<DateTime?>(
            End, new { erasure.CustomerId, requestedAt }, cancellation);
        var until = endsAt ?? requestedAt.AddDays(_days);
        if (_days == 0 || until <= now.UtcDateTime
            || await FindOpenAsync(connection, erasure.CustomerId, payments, cancellation) is not { Ids: not [] } open)
        {
            return (holdId, new OpenCases([], []));
        }

        var arguments = new
        {
            holdId,
            erasure.CustomerId,
            requestedAt,
            json = JsonSerializer.Serialize(erasure),
            open.Ids,
            open.Payments,
            until,
            note = string.Create(
                CultureInfo.InvariantCulture,
                $"A buyer in this case has been erased. Decide it before {until:d MMMM yyyy}, when their payments are "
                    + $"deleted. Then release or cancel their orders in your shop."),
            now,
        };
        await connection.ExecuteAsync(Start, arguments, cancellation);
        return (holdId, open);
    }

    /// <summary>Returns the erasures whose time is up, or whose cases are decided.</summary>
    /// <remarks>The erasure deletes the messages of a verdict, so it waits until they are delivered.</remarks>
    public async Task<List<CustomerErased>> ReadDueAsync(CancellationToken cancellation)
    {
        const string Waits = $"""
            select exists (
                select from ({Cases}) as c
                where state in ('open', 'investigating') or closed_at > @now - interval '1 minute' or exists (
                    select from alert_events e
                    where (e.case_id = c.case_id
                            or e.alert_id = any(array(select alert_id from alerts where case_id = c.case_id)))
                        and ((routing_key is not null and published_at is null) or exists (
                            select from webhook_deliveries w where w.position = e.position and w.state = 'pending'))))
            """;

        var (due, now) = (new List<CustomerErased>(), clock.GetUtcNow());
        foreach (var (id, json, payments, until) in await database.QueryAsync<(string, string, string[], DateTime)>(
            "select customer_id, erasure::text, payments, expires_at from case_holds", null, cancellation))
        {
            if (until <= now.UtcDateTime
                || !await database.ExecuteScalarAsync<bool>(Waits, new { Id = id, payments, now }, cancellation))
            {
                due.Add(JsonSerializer.Deserialize<CustomerErased>(json)!);
            }
        }

        return due;
    }
}

/// <summary>A person's open cases.</summary>
/// <param name="Ids">The cases.</param>
/// <param name="Payments">The person's payments in them.</param>
internal sealed record OpenCases(Guid[] Ids, string[] Payments);
