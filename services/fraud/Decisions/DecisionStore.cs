using Dapper;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Decisions;

/// <summary>Reads stored decisions, and everything else that PostgreSQL knows about pending payments.</summary>
internal sealed class DecisionStore(
    NpgsqlDataSource database,
    ErasedIds erased,
    RingStore rings,
    VectorStore vectors,
    CounterCache counters,
    CurrentBaselines baselines,
    PersonalData personal,
    TimeProvider clock)
{
    private const string Merged = "select merged_id, customer_id from merged_customers where merged_id = any($1)";
    private const string Decided = $"select {DecisionRow.Columns} from decisions where payment_id = any($1)";
    private const string ShopState = """
        select (select payment_id from uncounted where deferred order by payment_id limit 1),
            (select true from decisions where reporters is not null order by reporters limit 1)
        """;

    /// <summary>Returns a stored decision, or null if the payment never arrived or its customer was erased.</summary>
    public async Task<Decision?> FindAsync(string paymentId, CancellationToken cancellation)
    {
        // The id as it was sent wins over its cleaned form.
        var sql = $"""
            select {DecisionRow.Columns} from decisions
            where payment_id in (@paymentId, {PaymentIdStore.Resolve("@clean")})
            order by payment_id <> @paymentId
            limit 1
            """;

        var clean = CleanText.Clean(paymentId);
        var row = await database.QuerySingleOrDefaultAsync<DecisionRow>(sql, new { paymentId, clean }, cancellation);
        return row?.ToDecision(await vectors.ReadAsync(row.PackedVector, cancellation));
    }

    /// <summary>Returns a payment by any of its ids, or null if it has no decision.</summary>
    public async Task<PaymentAttempted?> FindPaymentAsync(string paymentId, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await PaymentReader.FindAsync(connection, paymentId, cancellation);
    }

    /// <summary>Returns the id of the payment to which the checkout's result for a payment applies.</summary>
    /// <remarks>
    /// If two attempts for one order are pending, a provider's report can join the wrong one. Nothing else tells them
    /// apart, so the checkout's result then follows that report.
    /// </remarks>
    public async Task<string> FindAttemptAsync(string paymentId, BankResult result, CancellationToken cancellation)
    {
        // Both were pending if both were assessed before either got its first result.
        const string Twins = $"""
            select twin.payment_id from decisions d
            cross join lateral (
                select payment_id, amount, currency, decision, reporters, revisions, attempted_at, decided_at
                from decisions where order_id = d.order_id offset 0) twin
            where d.payment_id = @paymentId and cardinality(d.reporters) > 1 and twin.payment_id <> d.payment_id
                and (twin.amount, twin.currency) = (d.amount, d.currency) and twin.decision <> 'Block'
                and coalesce(twin.reporters[1] = '{PaymentMatch.Checkout}', true)
                and greatest(twin.decided_at, d.decided_at) <= least(
                    (d.revisions -> 1 ->> 'at')::timestamptz, (twin.revisions -> 1 ->> 'at')::timestamptz)
            order by twin.attempted_at
            """;

        var twins = await database.QueryAsync<string>(Twins, new { paymentId }, cancellation);
        foreach (var id in twins is [] ? [] : twins.Prepend(paymentId))
        {
            if (await FindAsync(id, cancellation) is { } attempt && result.FindConflicts(attempt.BankResult) is [])
            {
                return id;
            }
        }

        return paymentId;
    }

    /// <summary>Stores the ids that the checkout has learned for a payment.</summary>
    public async Task AddIdsAsync(string paymentId, string[] ids, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await PaymentIdStore.AddAsync(connection, paymentId, ids, reporter: null, cancellation);
    }

    /// <summary>Loads what is known about a payment and releases its locks immediately.</summary>
    public async Task LoadAsync(PendingPayment pending, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        try
        {
            await LockAndLoadAsync(connection, [pending], cancellation);
        }
        finally
        {
            await LockStore.AbandonAsync(connection);
        }
    }

    /// <summary>Locks payments and loads their stored decisions, erasures and rings in one round trip.</summary>
    /// <remarks>Any further query that a decision needs belongs in this batch, after the locks.</remarks>
    public async Task LockAndLoadAsync(
        NpgsqlConnection connection, IReadOnlyList<PendingPayment> round, CancellationToken cancellation)
    {
        // A former id has taken the wrong locks, so the payment starts again with the current one.
        while (await TryLoadAsync(connection, round, cancellation) is { Count: > 0 } merged)
        {
            await LockStore.AbandonAsync(connection);
            foreach (var pending in round)
            {
                pending.Resolve(merged);
            }
        }
    }

    // Returns the current id for each former id among the payments' customers. If there is one, nothing is loaded.
    private async Task<Dictionary<string, string>> TryLoadAsync(
        NpgsqlConnection connection, IReadOnlyList<PendingPayment> round, CancellationToken cancellation)
    {
        var byId = round.ToDictionary(pending => pending.Payment.PaymentId);
        foreach (var pending in round)
        {
            pending.SetStored(null);
        }

        await using var batch = new NpgsqlBatch(connection);
        var counts = CounterQuery.Create(counters.Current, round.Select(pending => pending.ToCounted()));
        LockStore.Acquire(batch, round.SelectMany(pending => pending.LockKeys).Concat(counts?.LockKeys ?? []));
        batch.Add(
            Merged, new NpgsqlParameter<string?[]> { TypedValue = [.. round.Select(one => one.Payment.CustomerId)] });
        batch.Add(Decided, new NpgsqlParameter<string[]> { TypedValue = [.. byId.Keys] });
        batch.Add(ShopState);
        ClearanceQuery.Add(batch, round, clock.GetUtcNow());
        var holds = new LegalHoldQuery(personal, round);
        holds.AddTo(batch, clock.GetUtcNow());

        // A browser that was shared with an erased customer remains usable by other customers.
        var erasedQuery = erased.AddLookup(batch, round.Select(pending => pending.CustomerOrVisitor));
        var ringQuery = rings.AddQuery(batch, round.Select(pending => pending.Payment));
        var needsAmounts = baselines.Value.MedianAmount is null;
        if (needsAmounts)
        {
            RecentAmountQuery.AddQuery(batch, round.Min(pending => pending.Payment.AttemptedAt));
        }

        counts?.AddTo(batch);
        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        await reader.NextResultAsync(cancellation);
        await reader.NextResultAsync(cancellation);
        var merged = new Dictionary<string, string>();
        while (await reader.ReadAsync(cancellation))
        {
            merged[reader.GetString(0)] = reader.GetString(1);
        }

        if (merged.Count > 0)
        {
            return merged;
        }

        await reader.NextResultAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            var row = reader.GetRowParser<DecisionRow>()(reader);
            var vector = await vectors.ReadAsync(row.PackedVector, cancellation);
            byId[row.PaymentId].SetStored(row.ToDecision(vector));
        }

        await reader.NextResultAsync(cancellation);
        await reader.ReadAsync(cancellation);
        var (hasDeferred, hasReporters) = (reader[0] is string, reader[1] is true);
        await reader.NextResultAsync(cancellation);
        await ClearanceQuery.ReadAsync(reader, round, cancellation);
        await reader.NextResultAsync(cancellation);
        await holds.ReadAsync(reader, cancellation);
        await reader.NextResultAsync(cancellation);
        var erasures = await erasedQuery.ReadAsync(reader, cancellation);
        await reader.NextResultAsync(cancellation);
        var plans = await ringQuery.ReadAsync(reader, cancellation);
        var recent = needsAmounts ? await RecentAmountQuery.ReadNextAsync(reader, cancellation) : null;
        await (counts?.ReadNextAsync(reader, cancellation) ?? Task.CompletedTask);
        foreach (var pending in round)
        {
            pending.IsHistoryBehind = hasDeferred && !pending.Payment.Backfill;
            pending.HasOtherReporters = hasReporters;
            pending.Counters = counts;
            pending.Recent = recent;
            pending.Ring = plans.GetValueOrDefault(pending.Payment.PaymentId);
        }

        Anonymize(round, erasures);
        return merged;
    }

    private static void Anonymize(IReadOnlyList<PendingPayment> round, ErasedSet erasures)
    {
        foreach (var anonymized in round.Where(pending =>
            pending.Decision is null && erasures.Covers(pending.CustomerOrVisitor, pending.Payment.AttemptedAt)))
        {
            Telemetry.ErasedEvents.Add(1);
            anonymized.Anonymize();
        }
    }
}
