using Ecom.Fraud.Clearances;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Payments;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Privacy;

/// <summary>Reads the data about a customer or guest, including payments that only this service received.</summary>
internal sealed class CustomerExportStore(NpgsqlDataSource database, ClearanceStore clearances, LegalHoldStore holds)
    : ICustomerExportStore<CustomerExport>
{
    private const string Decisions = $"""
        select {DecisionRow.Columns} from decisions where payment_id = any(@payments) order by attempted_at, payment_id
        """;

    private const string Cases = $"""
        select case_id, position as number, state, outcome, opened_at, closed_at, is_shared, array(
            select body
            from (
                select body, at from case_notes where case_id = c.case_id
                union all select body::jsonb ->> 'text', at from alert_events where case_id = c.case_id
                union all select c.note, c.changed_at) as written
            where body is not null and not is_shared group by body order by min(at)) as notes
        from cases c
        cross join lateral (
            select coalesce(c.customer_id <> @Id, false)
                or 0 < (select count(*) from cases where merged_into = c.case_id and customer_id <> @Id)
                or 0 < (
                    select count(*) from alerts a join alert_payments p using (alert_id)
                    where a.case_id in (c.case_id, c.merged_into) and p.payment_id <> all(@payments))
                as is_shared) as others
        where case_id = any({PersonQuery.Cases})
        order by position
        """;

    private const string Alerts = """
        select alert_id, p.payment_id, case_id, state, outcome, case when case_id <> all(@shared) then note end as note,
            raised_at
        from alert_payments p join alerts using (alert_id)
        where p.payment_id = any(@payments) order by occurred_at
        """;

    private const string Labels = """
        select payment_id, source, fraud,
            case when source = 'dispute' or 0 = (
                select count(*) from alert_payments p join alerts using (alert_id)
                where p.payment_id = l.payment_id and case_id = any(@shared)) then reason end as reason,
            known_at
        from labels l where payment_id = any(@payments) order by known_at, position
        """;

    private const string Entries = $"""
        with own as (select @ids || array(select merged_id from merged_customers where customer_id = @Id) as ids)
        select list, entity, value, action,
            case when entity not like 'ip%' and 0 = (
                select count(*) from decisions d
                where {IdentifierQuery.Values} && array[value] and payment_id <> all(@payments))
            then reason end as reason,
            added_at, expires_at
        from own join list_entries on value = any(ids || @values) join lists on name = list
        where value = any(case entity when 'customer' then ids else @values end)
        order by added_at
        """;

    private const string Sightings = "select kind || ':' || entity from sightings where customer_id = @Id order by 1";

    private static readonly NamedVector _noFeatures = new(new VectorNames([]), []);

    public async Task<CustomerExport?> ExportAsync(DataSubject subject, CancellationToken cancellation)
    {
        var held = await holds.FindAsync(subject, cancellation);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var payments = await PersonQuery.FindPaymentsAsync(connection, subject, cancellation);
        var decided = (await connection.QueryAsync<DecisionRow>(Decisions, new { payments }, cancellation))
            .ConvertAll(row => CustomerPayment.From(row.ToDecision(_noFeatures)));
        var cases = await connection.QueryAsync<ExportedCase>(Cases, new { subject.Id, payments }, cancellation);
        var (cleared, _) = await clearances.ListAsync(new(Payments: payments), 0, int.MaxValue, cancellation);
        var arguments = new
        {
            subject.Id,
            payments,
            ids = subject.AnonymousIds.Append(subject.Id).ToArray(),
            shared = cases.Where(one => one.IsShared).Select(one => one.CaseId).ToArray(),
            values = decided.SelectMany(payment => payment.Texts)
                .Where(text => text.Key != "customer" && ListedText.IsPersonal(text.Key))
                .Select(text => text.Value).Distinct().ToArray(),
        };
        var export = new CustomerExport(
            subject.Id,
            decided,
            [.. cleared.Select(clearance => clearance with { CreatedBy = "" })],
            await connection.QueryAsync<ExportedLabel>(Labels, arguments, cancellation),
            await connection.QueryAsync<ExportedAlert>(Alerts, arguments, cancellation),
            cases,
            await connection.QueryAsync<ExportedListEntry>(Entries, arguments, cancellation),
            await connection.QueryAsync<string>(Sightings, arguments, cancellation),
            held);
        return export is { Payments: [], Cases: [], ListEntries: [], Sightings: [], LegalHolds: [] } ? null : export;
    }
}
