using System.Diagnostics;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Features.Online;
using Ecom.Fraud.Rings;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Storage;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>
/// Stores decisions with their alerts, ring changes and messages, then counts their payments in Redis.
/// </summary>
/// <remarks>Call it on the connection that holds the payments' locks.</remarks>
internal sealed class DecisionWriter(
    NpgsqlDataSource database,
    DecisionStore decisions,
    OnlineFeatures online,
    RingStore rings,
    VectorStore vectors,
    AlertWriter alerts,
    Outbox outbox,
    IOptions<FraudOptions> options,
    TimeProvider clock)
{
    /// <summary>
    /// Locks payments, calls <paramref name="evaluate"/> for those without a stored decision, stores the new decisions
    /// and counts the payments.
    /// </summary>
    public async Task WriteOnceAsync(
        IReadOnlyList<PendingPayment> round,
        Func<IReadOnlyList<PendingPayment>, CancellationToken, Task> evaluate,
        CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        try
        {
            await decisions.LockAndLoadAsync(connection, round, cancellation);
            PendingPayment[] undecided = [.. round.Where(pending => pending.Decision is null)];
            if (undecided.Length > 0)
            {
                await evaluate(undecided, cancellation);
                await StoreAsync(connection, [.. undecided.Where(pending => !pending.IsStrangers)], cancellation);
            }

            await CountAsync(connection, [.. round.Where(pending => !pending.IsStrangers)], cancellation);
        }
        catch
        {
            await Locks.AbandonAsync(connection);
            throw;
        }
    }

    /// <summary>Counts a payment that has a decision but may not have been counted, under the same locks.</summary>
    public async Task CountAsync(PaymentAttempted payment, CancellationToken cancellation)
    {
        var pending = new PendingPayment(payment, Arrival.Bus);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        try
        {
            // If the decision is gone, the customer was erased in the meantime.
            await decisions.LockAndLoadAsync(connection, [pending], cancellation);
            await CountAsync(connection, [pending], cancellation);
        }
        catch
        {
            await Locks.AbandonAsync(connection);
            throw;
        }
    }

    /// <summary>
    /// Stores decisions and sets their alert ids. Those that raise no alert and change no ring share one transaction
    /// and round trip. Each other decision needs further locks and gets its own transaction.
    /// </summary>
    private async Task StoreAsync(
        NpgsqlConnection connection, IReadOnlyList<PendingPayment> round, CancellationToken cancellation)
    {
        var apart = round.ToLookup(pending => Raises(pending) || pending.Ring is { Changes: true });
        PendingPayment[] quiet = [.. apart[false]];
        if (quiet.Length > 0)
        {
            await using var batch = new NpgsqlBatch(connection);
            await AddAsync(batch, quiet, cancellation);
            Outbox.Add(batch, [.. quiet.Select(pending => AlertWriter.Scored(pending.Decision!, pending.Trace?.Id))]);
            batch.Add(Locks.CommitAndKeep);
            await batch.ExecuteNonQueryAsync(cancellation);
            outbox.WakeRelay();
            Array.ForEach(quiet, pending => Measure(pending, raises: false));
        }

        foreach (var pending in apart[true])
        {
            var raises = Raises(pending);
            await StoreApartAsync(connection, pending, raises, cancellation);
            Measure(pending, raises);
        }
    }

    /// <summary>Counts the round's uncounted payments as they first arrived, and releases the locks.</summary>
    /// <remarks>
    /// The outcome has its own id, because it may be known only on the second arrival. It is stored before it is
    /// counted, so that the count job and rebuilds can recover from a crash in between.
    /// </remarks>
    private async Task CountAsync(
        NpgsqlConnection connection, IReadOnlyList<PendingPayment> round, CancellationToken cancellation)
    {
        var counted = new List<CountedPayment>();
        foreach (var pending in round)
        {
            if (await CountedPayment.OfAsync(connection, pending, cancellation) is { } payment)
            {
                counted.Add(payment);
            }
        }

        await using var batch = new NpgsqlBatch(connection);
        if (counted.Count > 0)
        {
            await online.ApplyAsync(CountedPayment.Fold(counted), cancellation);
            // A database crash may restore these rows. They are then counted again, which has no effect.
            batch.Add($"select set_config('synchronous_commit', 'off', true), {Planner.OnePlan}");
            CountedPayment.Note(batch, counted);
        }

        Locks.Release(batch);
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    // The writes common to all decisions, with or without an alert. Add any others for that transaction here.
    private async Task AddAsync(
        NpgsqlBatch batch, IReadOnlyList<PendingPayment> round, CancellationToken cancellation)
    {
        foreach (var pending in round)
        {
            var vector = await vectors.PackAsync(pending.Decision!.Vector, cancellation);
            DecisionInsert.Add(batch, pending.Payment, pending.Decision, vector);
        }

        rings.Note(batch, round.Select(pending => pending.Ring).OfType<RingPlan>());
    }

    private async Task StoreApartAsync(
        NpgsqlConnection connection, PendingPayment pending, bool raises, CancellationToken cancellation)
    {
        // These writes belong to the payment's trace, not to the batch's.
        Activity.Current = pending.Trace;
        if (pending.Ring is { RingId: not null } ring)
        {
            // Alert grouping depends on the ring, so the ring must not change in the meantime.
            pending.Ring = await rings.HoldAsync(connection, ring, cancellation);
        }

        await using var batch = new NpgsqlBatch(connection);
        await AddAsync(batch, [pending], cancellation);
        if (!raises)
        {
            Outbox.Add(batch, [AlertWriter.Scored(pending.Decision!, pending.Trace?.Id)]);
        }

        // Not all alert and case queries are key lookups, so restore normal query planning.
        batch.Add($"select {Planner.UsualPlans}");
        await batch.ExecuteNonQueryAsync(cancellation);
        var alertId = raises
            ? await alerts.RaiseAsync(connection, pending.Payment, pending.Decision!, pending.Ring, cancellation)
            : (Guid?)null;
        if (!raises)
        {
            await AlertWriter.FollowRingsAsync(connection, pending.Ring, cancellation);
        }

        await connection.ExecuteAsync(Locks.CommitAndKeep, null, cancellation);
        outbox.WakeRelay();
        pending.Decide(pending.Decision! with { AlertId = alertId });
    }

    private bool Raises(PendingPayment pending) => pending.Decision!.Verdict != FraudDecision.Allow
        && !pending.Payment.Backfill
        && clock.GetUtcNow() - pending.Payment.AttemptedAt <= options.Value.LateAfter;

    private static void Measure(PendingPayment pending, bool raises)
    {
        var decision = pending.Decision!;
        var tag = new KeyValuePair<string, object?>(
            "ecom.fraud.decision", decision.Verdict.ToString().ToLowerInvariant());
        Telemetry.Decisions.Add(1, tag, new("ecom.fraud.arrival", decision.Arrival.ToString().ToLowerInvariant()));
        Telemetry.Alerts.Add(raises ? 1 : 0, tag);
        Telemetry.Fallbacks.Add(decision.Fallback is null ? 0 : 1);
        if (pending.Ring is { } ring)
        {
            Telemetry.Count(ring);
        }
    }
}
