using Ecom.Contracts.Customers;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Recovery;
using Ecom.Fraud.Rings;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Privacy;

/// <summary>
/// Erases a customer's decisions, alerts, labels and online state. The counts of cards, devices and addresses that
/// others may share remain, without the customer. It is idempotent.
/// </summary>
internal sealed class ErasureStore(
    NpgsqlDataSource database, OnlineFeatures online, ErasedIds erased, TimeProvider clock)
{
    private const int RecountBatchSize = 1_000;
    private const string GuestPayments =
        "select payment_id from decisions where customer_id is null and anonymous_id = @AnonymousId";

    // Removes references to the customer and the erased payments from the remaining alerts and their events.
    private const string Strip = """
        update alerts
        set payment_id = others.payment_id,
            customer_id = null,
            card_hash = null,
            body = ((body::jsonb - 'customerId' - 'orderId' - 'traceId'
                || jsonb_build_object('paymentId', others.payment_id))
                #- '{entities,customerId}' #- '{entities,cardHash}' #- '{entities,ipHash}')::text
        from (
            select alert_id, min(payment_id) as payment_id from alert_payments
            where alert_id = any(@affected)
            group by alert_id) as others
        where alerts.alert_id = others.alert_id and alerts.payment_id = any(@payments);
        update alerts set body = (body::jsonb - 'dedupKey')::text
        where alert_id = any(@affected)
            and exists (select from unnest(@keys) as key where starts_with(body::jsonb ->> 'dedupKey', key));
        update alert_events
        set body = case kind
            when 'alert.raised' then alerts.body
            else (alert_events.body::jsonb - 'paymentId' - 'orderId')::text end
        from alerts
        where alerts.alert_id = alert_events.alert_id
            and alerts.alert_id = any(@affected)
            and alert_events.body::jsonb ->> 'paymentId' = any(@payments);
        update alert_events set body = (body::jsonb - 'dedupKey')::text
        where alert_id = any(@affected)
            and exists (select from unnest(@keys) as key where starts_with(body::jsonb ->> 'dedupKey', key));
        """;

    // Removes the payments from the outcomes of alerts and cases, and deletes the cases that have nothing else.
    private const string StripOutcomes = """
        update alert_events
        set body = jsonb_set(body::jsonb, '{payments}', (
            select coalesce(jsonb_agg(payment), '[]') from jsonb_array_elements(body::jsonb -> 'payments') as payment
            where payment ->> 'paymentId' <> all(@payments)))::text
        where (alert_id = any(@affected) or case_id = any(@cases))
            and jsonb_typeof(body::jsonb -> 'payments') = 'array';
        delete from cases
        where case_id = any(@cases) and state <> 'merged' and dedup_base is not null
            and 0 = (select count(*) from alerts where alerts.case_id = cases.case_id);
        """;

    public async Task EraseAsync(CustomerErased message, CancellationToken cancellation)
    {
        const string Seen = """
            delete from sightings where customer_id = @CustomerId returning kind, entity
            """;
        const string Payments = """
            select payment_id from decisions
            where customer_id = @CustomerId or (customer_id is null and anonymous_id = any(@Anonymous))
            """;
        const string InPeriod = $"{GuestPayments} and attempted_at <@ tstzrange(@From, @Until)";

        var anonymous = message.AnonymousIds.ToArray();
        var shared = message.SharedBrowsers.Select(period => period.AnonymousId).Distinct().ToArray();
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await LockStore.HoldErasureAsync(connection, cancellation);
        await erased.RecordAsync(connection, [message.CustomerId, .. anonymous], cancellation);
        var seen = await connection.QueryAsync<(string Kind, string Entity)>(
            Seen, new { message.CustomerId }, cancellation);
        var payments = (await connection.QueryAsync<string>(
            Payments, new { message.CustomerId, Anonymous = anonymous }, cancellation)).ToArray();
        foreach (var period in message.SharedBrowsers)
        {
            await erased.RecordPeriodAsync(connection, period.AnonymousId, period.From, period.Until, cancellation);
            payments = [.. payments, .. await connection.QueryAsync<string>(InPeriod, period, cancellation)];
        }

        ShopEvent[] paid =
            [.. (await PaymentReader.ReadManyAsync(connection, payments, cancellation)).Select(PaymentVector.ToEvent)];
        var personal = await FindPersonalAsync(connection, paid, cancellation);
        var former = await connection.QueryAsync<string>(
            $"{MergedCustomers.Erase} returning merged_id", new { customerId = message.CustomerId }, cancellation);
        var keys = anonymous.Union(former).Append(message.CustomerId).Select(id => $"customer:{id}|")
            .Concat(await FindUnsharedKeysAsync(connection, paid, cancellation)).ToArray();
        await DeletePaymentsAsync(connection, payments, keys, cancellation);
        await LeaveRingAsync(connection, message.CustomerId, cancellation);
        await RemoveFromListsAsync(
            connection, [message.CustomerId, .. anonymous], clock.GetUtcNow().UtcDateTime, cancellation);
        await DeleteCasesAsync(connection, message.CustomerId, keys, shared, cancellation);
        await online.RemoveAsync(
            [
                new EntityKey(EntityKind.Customer, message.CustomerId),
                .. anonymous.Select(id => new EntityKey(EntityKind.Visitor, id)),
            ],
            cancellation);
        await online.RemoveMemberAsync(
            [.. seen.Select(row => new EntityKey(Enum.Parse<EntityKind>(row.Kind), row.Entity))],
            message.CustomerId,
            cancellation);
        await RemoveIdentifiersAsync(paid, cancellation);
        await RecountAsync(connection, personal, cancellation);
        foreach (var browser in shared)
        {
            await RecountAsync(connection, browser, message.CustomerId, cancellation);
        }

        await transaction.CommitAsync(cancellation);
    }

    // Mailboxes and phones are personal, and the fraud of a card would otherwise never expire.
    private static async Task<HashSet<EntityKey>> FindPersonalAsync(
        NpgsqlConnection connection, ShopEvent[] payments, CancellationToken cancellation)
    {
        var stolen = (await LabelFeatureWriter.GetDeltasAsync(connection, payments, cancellation))
            .Select(delta => delta.Entity).Where(entity => entity.Kind == EntityKind.StolenCard).ToArray();
        return
        [
            .. payments.SelectMany(PaymentVector.GetEntities)
                .Where(entity => entity.Kind is EntityKind.Email or EntityKind.Phone),
            .. stolen,
            .. stolen.Select(card => card with { Kind = EntityKind.Card }),
        ];
    }

    // Returns how the alert keys start that name a mailbox, phone or address of these payments only.
    private static Task<List<string>> FindUnsharedKeysAsync(
        NpgsqlConnection connection, ShopEvent[] payments, CancellationToken cancellation)
    {
        const string Sql = $"""
            select lower(kind) || ':' || id || '|' from unnest(@kinds, @ids) as entity (kind, id)
            where 0 = (
                select count(*) from decisions d
                where {IdentifierQuery.Values} && array[id] and payment_id <> all(@own))
            """;

        var entities = payments.SelectMany(PaymentVector.GetEntities).Distinct()
            .Where(entity => entity.Kind is EntityKind.Email or EntityKind.Phone or EntityKind.Address).ToArray();
        var kinds = Array.ConvertAll(entities, entity => entity.Kind.ToString());
        var ids = Array.ConvertAll(entities, entity => entity.Id);
        var own = Array.ConvertAll(payments, payment => payment.Reference);
        return connection.QueryAsync<string>(Sql, new { kinds, ids, own }, cancellation);
    }

    // Entities that may be shared only lose what names the buyer.
    private async Task RemoveIdentifiersAsync(ShopEvent[] payments, CancellationToken cancellation)
    {
        EventField[] personal = [EventField.Buyer, EventField.Purchase, EventField.Payment, EventField.Address];
        var holders =
            from payment in payments
            from member in personal.Select(payment.Text).OfType<string>()
            from entity in PaymentVector.GetEntities(payment)
            group entity by member;
        foreach (var holder in holders)
        {
            await online.RemoveMemberAsync([.. holder.Distinct()], holder.Key, cancellation);
        }
    }

    // Replaces the state of entities with that of the remaining payments, as a rebuild would.
    private async Task RecountAsync(
        NpgsqlConnection connection, HashSet<EntityKey> entities, CancellationToken cancellation)
    {
        const string Sql = $"select payment_id from decisions d where {IdentifierQuery.Values} && @ids";

        if (entities.Count == 0)
        {
            return;
        }

        var remaining = await connection.QueryAsync<string>(
            Sql, new { ids = entities.Select(entity => entity.Id).ToArray() }, cancellation);
        await online.RemoveAsync([.. entities], cancellation);
        foreach (var ids in remaining.Chunk(RecountBatchSize))
        {
            var payments = await PaymentReader.ReadRowsAsync(connection, ids, cancellation);
            var deltas = await GenerationWriter.FoldAsync(connection, payments, cancellation);
            await online.ApplyAsync([.. deltas.Where(delta => entities.Contains(delta.Entity))], cancellation);
        }
    }

    // Recounts the remaining guest payments of a shared browser. Its other events are restored by the next rebuild.
    private async Task RecountAsync(
        NpgsqlConnection connection, string browser, string erasedCustomer, CancellationToken cancellation)
    {
        var visitor = new EntityKey(EntityKind.Visitor, browser);
        var ids = await connection.QueryAsync<string>(GuestPayments, new { AnonymousId = browser }, cancellation);
        var payments = await PaymentReader.ReadRowsAsync(connection, [.. ids], cancellation);
        var deltas = await GenerationWriter.FoldAsync(connection, payments, cancellation);
        await online.ResetAsync(visitor, cancellation);
        await online.RemoveMemberAsync([visitor], erasedCustomer, cancellation);
        await online.ApplyAsync([.. deltas.Where(delta => delta.Entity == visitor)], cancellation);
    }

    // Customers who were linked only through this one leave the ring too.
    private static async Task LeaveRingAsync(
        NpgsqlConnection connection, string customerId, CancellationToken cancellation)
    {
        const string Sql = """
            delete from ring_ties where customer_id = @customerId;
            delete from ring_customers where customer_id = @customerId returning ring_id;
            """;

        await LockStore.HoldRingsAsync(connection, cancellation);
        var rings = await connection.QueryAsync<Guid?>(Sql, new { customerId }, cancellation);
        await RingSplitWriter.RunAsync(connection, [.. rings.OfType<Guid>()], cancellation);
    }

    // A list entry with a customer id is personal data too, and every replica must drop it from memory.
    private static async Task RemoveFromListsAsync(
        NpgsqlConnection connection, string[] customers, DateTime now, CancellationToken cancellation)
    {
        const string Sql = """
            delete from list_entries using lists
            where lists.name = list and lists.entity = 'customer' and value = any(@customers)
            returning list
            """;

        await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtext('fraud rules'))", null, cancellation);
        foreach (var list in await connection.QueryAsync<string>(Sql, new { customers }, cancellation))
        {
            await ChangeLogStore.RecordAsync(
                connection, ("list", list, null), ("removed", "erasure", now), cancellation);
        }
    }

    // Deletes cases without alerts, with their notes and events. A case with other customers' alerts remains, without
    // this customer.
    private static async Task DeleteCasesAsync(
        NpgsqlConnection connection, string customerId, string[] keys, string[] shared, CancellationToken cancellation)
    {
        // Each key ends with "|", and "}" is the next character.
        const string Keyed = """
            select case_id from unnest(@keys) as key
            cross join lateral (
                select case_id from cases
                where dedup_base collate "C" >= key and dedup_base collate "C" < left(key, -1) || '}'
                offset 0) as found
            """;
        const string Delete = """
            delete from cases
            where (customer_id = @customerId or case_id = any(@keyed))
                and not exists (select from alerts where alerts.case_id = cases.case_id);
            update cases set customer_id = null where customer_id = @customerId;
            update cases set dedup_base = null where case_id = any(@keyed) and dedup_base ^@ any(@keys);
            """;

        // A remaining case of a shared browser keeps its key, because the browser stays in use.
        string[] all = [.. keys, .. shared.Select(id => $"customer:{id}|")];
        var keyed = (await connection.QueryAsync<Guid>(Keyed, new { keys = all }, cancellation)).ToArray();
        await connection.ExecuteAsync(Delete, new { customerId, keyed, keys }, cancellation);
    }

    /// <summary>
    /// Deletes the payments. An alert that has other customers' payments remains, without this customer and without the
    /// key it had before its ring was detected. An alert with no payments left is deleted with its events.
    /// </summary>
    private static async Task DeletePaymentsAsync(
        NpgsqlConnection connection, string[] payments, string[] keys, CancellationToken cancellation)
    {
        const string AffectedAlerts = """
            with had as (select distinct alert_id from alert_payments where payment_id = any(@payments))
            select alert_id from had
            union
            select alert_id from alerts where merged_into in (select alert_id from had)
            union
            select alert_id from alerts where merged_into is not null and payment_id = any(@payments)
            """;
        const string AffectedCases = """
            with recursive found (case_id) as (
                select case_id from alerts where alert_id = any(@affected) and case_id is not null
                union
                select unnest(array(select case_id from cases where merged_into = found.case_id)) from found)
            select case_id from found
            """;
        const string Delete = """
            delete from labels where payment_id = any(@payments);
            delete from decisions where payment_id = any(@payments);
            delete from uncounted where payment_id = any(@payments);
            delete from recent_changes;
            delete from alerts
            where alert_id = any(@affected) and (merged_into is null or payment_id = any(@payments)) and not exists (
                select from alert_payments where alert_payments.alert_id = alerts.alert_id);
            """;

        var affected = (await connection.QueryAsync<Guid>(AffectedAlerts, new { payments }, cancellation)).ToArray();
        var cases = (await connection.QueryAsync<Guid>(AffectedCases, new { affected }, cancellation)).ToArray();
        await connection.ExecuteAsync(Delete, new { payments, affected }, cancellation);
        await connection.ExecuteAsync(StripOutcomes, new { payments, affected, cases }, cancellation);
        await connection.ExecuteAsync(Strip, new { payments, affected, keys }, cancellation);
    }
}
