using Ecom.Contracts.Customers;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Features;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Messaging.Erasures;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Privacy;

/// <summary>
/// Erases a person's decisions, alerts, cases, labels and online state, and puts their confirmed frauds under a legal
/// hold. The counts of cards, devices and addresses that others share remain, without the person. It is idempotent.
/// </summary>
/// <remarks>Open cases and their payments stay. The erasure is applied again when they have been decided.</remarks>
internal sealed class ErasureStore(
    NpgsqlDataSource database,
    OnlineFeatures online,
    OnlineErasureStore state,
    LegalHoldStore holds,
    CaseHoldStore caseHolds,
    ErasedIds erased,
    TimeProvider clock) : IErasureStore
{
    public async Task EraseAsync(CustomerErased message, CancellationToken cancellation)
    {
        const string Seen = """
            delete from recent_changes;
            delete from sightings where customer_id = @customerId returning kind, entity
            """;
        const string Former = "select merged_id from merged_customers where customer_id = @customerId";

        var customerId = message.CustomerId;
        var shared = message.SharedBrowsers.Select(period => period.AnonymousId).Distinct().ToArray();
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.HoldErasureAsync(connection, cancellation);
        var all = await FindPaymentsAsync(connection, message, cancellation);
        var (holdId, kept) = await caseHolds.UpdateAsync(connection, message, all, cancellation);
        string[] payments = [.. all.Except(kept.Payments)];
        await RecordAsync(connection, message, payments, kept.Payments, cancellation);
        var seen = (await connection.QueryAsync<(string Kind, string Id)>(Seen, new { customerId }, cancellation))
            .Select(row => new EntityKey(Enum.Parse<EntityKind>(row.Kind), row.Id));
        var former = await connection.QueryAsync<string>(
            kept.Ids is [] ? $"{MergedCustomers.Erase} returning merged_id" : Former, new { customerId }, cancellation);
        string[] ids = [customerId, .. former, .. message.AnonymousIds];
        ShopEvent[] paid =
            [.. (await PaymentReader.ReadManyAsync(connection, payments, cancellation)).Select(PaymentVector.ToEvent)];
        var stolen = await OnlineErasureStore.FindStolenCardsAsync(connection, paid, cancellation);
        var unshared = await state.RemoveAsync(connection, ids, paid, [.. seen], cancellation);
        string[] values = [.. unshared.Where(entity => entity.Kind != EntityKind.Ip).Select(entity => entity.Id)];
        string[] keys =
        [
            .. ids.Select(id => $"customer:{id}|"),
            .. unshared.Select(entity => $"{entity.Kind.ToString().ToLowerInvariant()}:{entity.Id}|"),
        ];
        string[] names = [.. ids, .. values, .. payments, .. paid.Select(payment => payment.Order).OfType<string>()];

        await holds.CreateAsync(connection, Guid.NewGuid(), ids, payments, values, cancellation);
        await holds.CreateAsync(connection, holdId, ids, kept.Payments, [], cancellation);
        await PaymentDeletionStore.DeleteAsync(connection, payments, keys, names, cancellation);
        await LeaveRingAsync(connection, customerId, cancellation);
        await RemoveFromListsAsync(connection, ids, values, cancellation);
        await DeleteDeviceCasesAsync(connection, unshared, cancellation);
        await DeleteCasesAsync(connection, customerId, keys, shared, kept.Ids, cancellation);
        await online.RemoveAsync(
            [
                new EntityKey(EntityKind.Customer, customerId),
                .. message.AnonymousIds.Except(shared).Select(id => new EntityKey(EntityKind.Visitor, id)),
            ],
            cancellation);

        // Mailboxes and phones are personal even if they are shared.
        var contacts = paid.SelectMany(PaymentVector.GetEntities)
            .Where(entity => entity.Kind is EntityKind.Email or EntityKind.Phone);
        await state.RecountAsync(connection, [.. contacts, .. stolen], cancellation);
        foreach (var browser in shared)
        {
            await state.RecountAsync(connection, browser, customerId, cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    /// <summary>Erases the rest of the people whose cases have been decided, or whose time is up.</summary>
    public async Task FinishHeldAsync(CancellationToken cancellation)
    {
        foreach (var erasure in await caseHolds.ReadDueAsync(cancellation))
        {
            // The status has no time while the hold lasts, so the new one is in place when it ends.
            await using (var connection = await database.OpenConnectionAsync(cancellation))
            {
                await erased.FinishAsync(
                    connection, [erasure.CustomerId, .. erasure.AnonymousIds], erasure.RequestedAt, cancellation);
            }

            await EraseAsync(erasure, cancellation);
        }
    }

    private static async Task<string[]> FindPaymentsAsync(
        NpgsqlConnection connection, CustomerErased message, CancellationToken cancellation)
    {
        const string InPeriod = $"{OnlineErasureStore.GuestPayments} and attempted_at <@ tstzrange(@From, @Until)";

        // An empty period keeps out a stranger's browser that has the same id as the customer.
        var none = DateTimeOffset.UnixEpoch;
        var payments = await PersonQuery.FindPaymentsAsync(
            connection, new(message.CustomerId, none, none) { AnonymousIds = [.. message.AnonymousIds] }, cancellation);
        foreach (var period in message.SharedBrowsers)
        {
            payments = [.. payments, .. await connection.QueryAsync<string>(InPeriod, period, cancellation)];
        }

        return payments;
    }

    // Records the person and their payments as erased. The payments that are kept must still get their disputes.
    private async Task RecordAsync(
        NpgsqlConnection connection,
        CustomerErased message,
        string[] payments,
        string[] kept,
        CancellationToken cancellation)
    {
        const string Names = $"""
            select id
            from decisions, unnest(other_ids || array[payment_id, '{DisputeTerms.OrderPrefix}' || order_id]) as id
            where payment_id = any(@payments || @kept) and id is not null
            group by id having not bool_or(payment_id = any(@kept))
            """;

        await erased.RecordAsync(connection, message, cancellation);
        var names = await connection.QueryAsync<string>(Names, new { payments, kept }, cancellation);
        await erased.RecordAsync(connection, names.ConvertAll(PaymentIds.Erased), cancellation);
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

    // An erasure must not unblock a card or device, so such an entry stays for as long as a hold would.
    private async Task RemoveFromListsAsync(
        NpgsqlConnection connection, string[] ids, string[] values, CancellationToken cancellation)
    {
        const string Sql = $"""
            with own as (
                select position, list, entity <> 'customer' and action is distinct from 'Allow' as is_kept
                from list_entries join lists on name = list
                where value = any(@ids || @values)
                    and value = any(case entity when 'customer' then @ids else @values end)
            ), removed as (
                delete from list_entries where position = any(array(select position from own where not is_kept))
            ), kept as (
                update list_entries
                set reason = '{LegalHoldStore.KeptEntry}', expires_at = least(expires_at, @NextExpiry)
                where position = any(array(select position from own where is_kept))
            )
            select distinct list, case when is_kept then 'changed' else 'removed' end from own
            """;

        await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtext('fraud rules'))", null, cancellation);
        foreach (var (list, change) in await connection.QueryAsync<(string, string)>(
            Sql, new { ids, values, holds.NextExpiry }, cancellation))
        {
            await ChangeLogStore.RecordAsync(
                connection, ("list", list, null), (change, "erasure", clock.GetUtcNow().UtcDateTime), cancellation);
        }
    }

    private static Task<int> DeleteDeviceCasesAsync(
        NpgsqlConnection connection, EntityKey[] unshared, CancellationToken cancellation)
    {
        const string Sql = """
            delete from cases
            where device_id = any(@devices) and customer_id is null
                and not exists (select from alerts where alerts.case_id = cases.case_id);
            update cases set device_id = null where device_id = any(@devices)
            """;

        string[] devices = [.. unshared.Where(entity => entity.Kind == EntityKind.Device).Select(entity => entity.Id)];
        return connection.ExecuteAsync(Sql, new { devices }, cancellation);
    }

    // Deletes cases without alerts, with their notes and events. A case with other customers' alerts remains, without
    // this customer.
    private static async Task DeleteCasesAsync(
        NpgsqlConnection connection,
        string customerId,
        string[] keys,
        string[] shared,
        Guid[] kept,
        CancellationToken cancellation)
    {
        // Each key ends with "|", and "}" is the next character.
        const string Keyed = """
            select case_id from unnest(@keys) as key
            cross join lateral (
                select case_id from cases
                where dedup_base collate "C" >= key and dedup_base collate "C" < left(key, -1) || '}'
                offset 0) as found
            """;
        const string IsFree = "coalesce(merged_into, case_id) <> all(@kept)";
        const string Delete = $"""
            delete from cases
            where (customer_id = @customerId or case_id = any(@keyed)) and {IsFree}
                and not exists (select from alerts where alerts.case_id = cases.case_id);
            update cases set customer_id = null where customer_id = @customerId and {IsFree};
            update cases set dedup_base = null where case_id = any(@keyed) and dedup_base ^@ any(@keys) and {IsFree};
            """;

        // A remaining case of a shared browser keeps its key, because the browser stays in use.
        string[] all = [.. keys, .. shared.Select(id => $"customer:{id}|")];
        var keyed = (await connection.QueryAsync<Guid>(Keyed, new { keys = all }, cancellation)).ToArray();
        await connection.ExecuteAsync(Delete, new { customerId, keyed, keys, kept }, cancellation);
    }
}
