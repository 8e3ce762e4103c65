using System.Text.Json;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>Adds what another system knows about a stored payment to its row, its features and all counts.</summary>
/// <remarks>
/// Call it on the connection that holds the payment's locks. The caller commits the row together with the revision.
/// After a crash before that, the report is delivered again and Redis ignores the ids that it has applied.
/// </remarks>
internal sealed class EvidenceWriter(
    FeatureReader features,
    OnlineFeatures online,
    RedisFallback fallback,
    RingStore rings,
    VectorStore vectors,
    CurrentRules rules,
    TimeProvider clock)
{
    // A mean is the only aggregate that changes when an event is taken back and added again.
    private static readonly FeatureSet _replaceable =
        new(FraudFeatures.Set.Definitions.Where(one => one.Aggregation != Aggregation.Mean));

    private static readonly EventField[] _members =
    [
        .. FraudFeatures.Set.Definitions.Where(one => one.Aggregation == Aggregation.Distinct)
            .Select(one => one.Of!.Value).Distinct(),
    ];

    /// <returns>The decision with the new evidence but not yet evaluated, and the names of the new fields.</returns>
    public async Task<(Decision Decision, string[] Added)> AddAsync(
        NpgsqlConnection connection, PendingPayment pending, CancellationToken cancellation)
    {
        var decision = pending.Decision!;
        if (pending.Report is not { } report)
        {
            return (decision, []);
        }

        var row = (await PaymentReader.ReadRowsAsync(connection, [decision.PaymentId], cancellation))[0];
        var known = row.ToPayment();
        var merged = PaymentEvidence.Merge(known, report);
        var texts = PaymentFacts.GetTexts(merged).Except(PaymentFacts.GetTexts(known with { Fields = report.Fields }))
            .Union(PaymentFacts.GetTexts(merged).ExceptBy(decision.Facts.Texts.Keys, text => text.Key)).ToDictionary();

        // The shop's own id of the order is the one under which it can be held.
        var order = report.ReportedBy == "shop" && decision.OrderId is not null ? report.OrderId : null;
        (string Name, bool IsNew)[] others =
        [
            ("customer", merged.IsGuest != known.IsGuest), ("goods", merged.GiftCards != known.GiftCards),
            ("order", order is not null && order != decision.OrderId),
        ];
        string[] added = [.. texts.Keys.Union(others.Where(one => one.IsNew).Select(one => one.Name))];
        if (added is [])
        {
            return (decision, []);
        }

        var (before, after) = (PaymentVector.ToCounted(row), PaymentVector.ToEvent(merged));
        EntityKey[] keys = [.. PaymentVector.GetEntities(before).Union(PaymentVector.GetEntities(after))];
        var (states, isIntact) = (new Dictionary<EntityKey, EntityState>(), false);
        var hasRedis = await fallback.TryRunAsync(
            [pending], async () => (states, isIntact) = await ReadAsync(keys, before, after, cancellation));
        states = hasRedis ? states : await fallback.ReadStatesAsync(keys, cancellation);
        var vector = ComputeVector(pending, before, after, (payment, ring) => hasRedis
            ? features.CreateVector(payment, [.. PaymentVector.GetEntities(payment).Select(key => states[key])], ring)
            : features.CreateVectorWithoutHistory(payment, states, ring, recent: null));
        var isDegraded = !hasRedis || !isIntact || pending.IsHistoryBehind;
        texts = texts.UnionBy(decision.Texts, text => text.Key).ToDictionary();
        var hits = rules.Snapshot.FindHits(merged, texts, clock.GetUtcNow());
        decision = decision with
        {
            CustomerId = merged.CustomerId,
            OrderId = order ?? decision.OrderId,
            Vector = vector,
            Texts = texts,
            Listed = [.. decision.Listed.Union(hits).Union(pending.Holds)],
            Degraded = decision.Degraded || isDegraded,
            AttemptCounted = decision.AttemptCounted && hasRedis,
            OutcomeCounted = decision.OutcomeCounted && hasRedis,
        };
        await JoinRingAsync(connection, pending, cancellation);
        await StoreAsync(connection, merged, decision, cancellation);
        if (isDegraded)
        {
            await DeferAsync(connection, decision, cancellation);
        }

        if (decision.AttemptCounted)
        {
            await RecountAsync(connection, before, PaymentIds.Evidence(decision.PaymentId, added), cancellation);
        }

        return (decision, added);
    }

    // Leaves the screening to its job. Without Redis, the count job adds the payment to its new entities.
    private static async Task DeferAsync(NpgsqlConnection connection, Decision decision, CancellationToken cancellation)
    {
        const string Uncounted = """
            insert into uncounted (payment_id, attempt, outcome, since) select $1, true, $2, now() where $3
            on conflict (payment_id) do update set attempt = true, outcome = uncounted.outcome or $2
            """;

        await using var batch = new NpgsqlBatch(connection);
        RescreeningStore.Add(batch, [decision]);
        batch.Add(
            Uncounted,
            new NpgsqlParameter<string> { TypedValue = decision.PaymentId },
            new NpgsqlParameter<bool> { TypedValue = decision.Succeeded is not null },
            new NpgsqlParameter<bool> { TypedValue = !decision.AttemptCounted });
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    private async Task<(Dictionary<EntityKey, EntityState> States, bool IsIntact)> ReadAsync(
        EntityKey[] keys, ShopEvent before, ShopEvent after, CancellationToken cancellation)
    {
        foreach (var field in _members)
        {
            // One buyer, cardholder or address must not count as two because a better report has renamed it.
            if (before.Text(field) is { } former && former != after.Text(field))
            {
                await online.RemoveMemberAsync(PaymentVector.GetEntities(before), former, cancellation);
            }
        }

        return await features.ReadAsync(keys, cancellation);
    }

    // The state already includes this payment. So only the features that the new fields change are replaced.
    private static NamedVector ComputeVector(
        PendingPayment pending, ShopEvent before, ShopEvent after, Func<ShopEvent, RingPlan?, NamedVector> create)
    {
        var without = create(before, null);
        var complete = create(after, pending.Ring is { Changes: true } ? pending.Ring : null);
        var stored = pending.Decision!.Vector;
        complete = pending.Counters?.Extend(after.Reference!, complete) ?? complete;
        return new NamedVector(stored.Names, [.. stored.Select(one => Choose(one.Key, one.Value) ?? double.NaN)]);

        double? Choose(string name, double? first) =>
            !without.TryGetValue(name, out var unchanged) ? first ?? complete.GetValueOrDefault(name)
            : complete[name] == unchanged ? first
            : complete[name];
    }

    private async Task JoinRingAsync(
        NpgsqlConnection connection, PendingPayment pending, CancellationToken cancellation)
    {
        if (pending.Ring is { } plan)
        {
            plan = plan.RingId is null ? plan : await rings.LockAsync(connection, plan, cancellation);
            await using var batch = new NpgsqlBatch(connection);
            rings.Record(batch, [plan]);
            batch.Add($"select {Planner.UsualPlans}");
            await batch.ExecuteNonQueryAsync(cancellation);
            await AlertWriter.MoveRingAlertsAsync(connection, plan, cancellation);
            await connection.ExecuteAsync(LockStore.CommitAndKeep, null, cancellation);
        }
    }

    private async Task StoreAsync(
        NpgsqlConnection connection, PaymentAttempted payment, Decision decision, CancellationToken cancellation)
    {
        const string Sql = """
            update decisions
            set customer_id = @CustomerId, is_guest = @IsGuest, anonymous_id = @AnonymousId, card_hash = @CardHash,
                device_id = @DeviceId, ip_hash = @IpHash, gift_cards = @giftCards, texts = @texts::jsonb,
                packed_vector = @vector, familiar = familiar or @familiar, own_card = @ownCard,
                degraded = @Degraded
            where payment_id = @PaymentId;
            update labels set published = false where payment_id = @PaymentId and counted is not null
            """;

        var arguments = new
        {
            payment.PaymentId,
            payment.CustomerId,
            payment.IsGuest,
            payment.AnonymousId,
            payment.CardHash,
            payment.Source.DeviceId,
            payment.Source.IpHash,
            giftCards = payment.GiftCards?.BaseAmount,
            texts = JsonSerializer.Serialize(decision.Texts),
            vector = await vectors.PackAsync(decision.Vector, cancellation),
            familiar = PaymentVector.IsFamiliar(decision.Vector),
            ownCard = PaymentVector.IsOwnCard(decision.Vector),
            decision.Degraded,
        };
        await connection.ExecuteAsync(Sql, arguments, cancellation);
        await CounterWriter.RecountAsync(connection, [payment.PaymentId], cancellation);
    }

    /// <summary>
    /// Counts a payment as its changed row has it. New entities get it under its usual ids, as in a rebuild. The others
    /// exchange it for the fuller one.
    /// </summary>
    public async Task RecountAsync(
        NpgsqlConnection connection, ShopEvent before, Guid messageId, CancellationToken cancellation)
    {
        var row = (await PaymentReader.ReadRowsAsync(connection, [before.Reference!], cancellation))[0];
        var (after, counted) = (PaymentVector.ToCounted(row), PaymentVector.GetEntities(before));
        UncountedPaymentRow[] whole = [new(row.PaymentId, after, HasAttempt: true, row.Succeeded is not null)];
        var labels = await LabelFeatureWriter.GetDeltasAsync(connection, [after], cancellation);
        await online.ApplyAsync(
            [
                .. UncountedPaymentRow.Fold(whole).Concat(labels).Where(delta => !counted.Contains(delta.Entity)),
                .. _replaceable.Fold(messageId, [before with { TakesBack = true }, after])
                    .Where(delta => counted.Contains(delta.Entity)),
            ],
            cancellation);

        await using var batch = new NpgsqlBatch(connection);
        UncountedPaymentRow.RecordChanges(batch, whole);
        await batch.ExecuteNonQueryAsync(cancellation);
    }
}
