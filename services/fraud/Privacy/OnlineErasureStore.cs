using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Recovery;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Privacy;

/// <summary>Removes people and payments from the online state. The caller must hold the erasure lock.</summary>
internal sealed class OnlineErasureStore(OnlineFeatures online)
{
    public const string GuestPayments =
        "select payment_id from decisions where customer_id is null and anonymous_id = @AnonymousId";

    private const int RecountBatchSize = 1_000;

    /// <summary>Returns the cards whose frauds the payments count towards. Those counts never expire.</summary>
    public static async Task<EntityKey[]> FindStolenCardsAsync(
        NpgsqlConnection connection, ShopEvent[] payments, CancellationToken cancellation) =>
    [
        .. (await LabelFeatureWriter.GetDeltasAsync(connection, payments, cancellation))
            .Select(delta => delta.Entity).Where(entity => entity.Kind == EntityKind.StolenCard)
            .SelectMany(stolen => new[] { stolen, stolen with { Kind = EntityKind.Card } }),
    ];

    /// <summary>Removes a person from the entities that they used, and deletes those that nobody else used.</summary>
    /// <returns>The deleted entities.</returns>
    public async Task<EntityKey[]> RemoveAsync(
        NpgsqlConnection connection,
        string[] ids,
        ShopEvent[] payments,
        EntityKey[] seen,
        CancellationToken cancellation)
    {
        EntityKey[] used = [.. payments.SelectMany(PaymentVector.GetEntities).Union(seen)];
        foreach (var id in ids)
        {
            await online.RemoveMemberAsync(used, id, cancellation);
        }

        EventField[] personal =
            [EventField.Buyer, EventField.Purchase, EventField.Payment, EventField.Address, EventField.Cardholder];
        await RemoveMembersAsync(payments, payment => personal.Select(payment.Text).OfType<string>(), cancellation);
        var unshared = await FindUnsharedAsync(connection, used, payments, cancellation);
        await online.RemoveAsync(unshared, cancellation);
        await online.RemoveAsync(await FindOwnDomainsAsync(connection, payments, cancellation), cancellation);
        await RemoveMembersAsync(
            payments,
            payment => PaymentVector.GetEntities(payment).Where(unshared.Contains).Select(entity => entity.Id),
            cancellation);
        return unshared;
    }

    /// <summary>Replaces the state of entities with that of the remaining payments, as a rebuild would.</summary>
    public async Task RecountAsync(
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

    /// <summary>Recounts a shared browser's remaining guest payments. A rebuild restores its other events.</summary>
    public async Task RecountAsync(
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

    // The decisions have no index by IP address, and lack the customers who only browsed. Redis knows both.
    private async Task<EntityKey[]> FindUnsharedAsync(
        NpgsqlConnection connection, EntityKey[] used, ShopEvent[] payments, CancellationToken cancellation)
    {
        const string Sql = $"""
            select id from unnest(@ids) as id
            where 0 = (
                select count(*) from decisions d
                where {IdentifierQuery.Values} && array[id] and payment_id <> all(@own))
            """;

        var personal = used.Where(entity => entity.Kind is EntityKind.Card or EntityKind.Device or EntityKind.Email
            or EntityKind.Phone or EntityKind.Address or EntityKind.Ip).ToLookup(entity => entity.Id);
        var ids = personal.Select(same => same.Key).ToArray();
        var own = Array.ConvertAll(payments, payment => payment.Reference);
        var candidates = (await connection.QueryAsync<string>(Sql, new { ids, own }, cancellation))
            .SelectMany(id => personal[id]).ToArray();
        var states = await Task.WhenAll(candidates.Select(one => online.Active.ReadStoredAsync(one, cancellation)));
        return [.. candidates.Where((_, index) => !HasBuyers(states[index]))];
    }

    // A domain that nobody else has paid with may be the person's name.
    private static async Task<EntityKey[]> FindOwnDomainsAsync(
        NpgsqlConnection connection, ShopEvent[] payments, CancellationToken cancellation)
    {
        const string Sql = """
            select name from unnest(@domains) as name
            where name is distinct from (
                select texts ->> 'email_domain' from decisions
                where texts ->> 'email_domain' >= name and payment_id <> all(@own) order by 1 limit 1)
            """;

        string[] domains = [.. payments.Select(payment => payment.EmailDomain).OfType<string>().Distinct()];
        var own = Array.ConvertAll(payments, payment => payment.Reference);
        var unshared = await connection.QueryAsync<string>(Sql, new { domains, own }, cancellation);
        return [.. unshared.Select(domain => new EntityKey(EntityKind.EmailDomain, domain))];
    }

    private static bool HasBuyers(EntityState state) => state.Set.GetFeatures(state.Kind).Any(feature =>
        feature.Definition.Of is EventField.Buyer or EventField.Customer
        && state.Seen(feature, long.MinValue, long.MaxValue).Any());

    private async Task RemoveMembersAsync(
        ShopEvent[] payments, Func<ShopEvent, IEnumerable<string>> getMembers, CancellationToken cancellation)
    {
        var holders =
            from payment in payments
            from member in getMembers(payment)
            from entity in PaymentVector.GetEntities(payment)
            group entity by member;
        foreach (var holder in holders)
        {
            await online.RemoveMemberAsync([.. holder.Distinct()], holder.Key, cancellation);
        }
    }
}
