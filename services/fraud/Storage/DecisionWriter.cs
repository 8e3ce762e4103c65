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

/// <summary>Stores decisions with all that follows from them, then counts their payments in Redis.</summary>
/// <remarks>Under the locks of the payments, on the connection that holds them.</remarks>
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

    /// <summary>Counts a payment that was decided and maybe not counted, under the same locks.</summary>
    public async Task CountAsync(PaymentAttempted payment, CancellationToken cancellation)
    {
        var pending = new PendingPayment(payment, Arrival.Bus);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        try
        {
            // Erased meanwhile, if it is gone.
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
    /// Stores decisions: all that raise nothing and change no ring in one transaction and round trip, each other one in
    /// a transaction of its own, because of further locks. Each knows its alert afterwards.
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

    /// <summary>
    /// Counts those payments of a round that are not counted yet, as they came first, and gives the locks back.
    /// </summary>
    /// <remarks>
    /// The outcome has an id of its own: it may be known only at the second arrival. It is stored before it is
    /// counted, so that a crash in between leaves what the count job, and a rebuild, need.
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
            // A crash of the server may bring these rows back: they are counted again, which adds nothing.
            batch.Add($"select set_config('synchronous_commit', 'off', true), {Planner.OnePlan}");
            CountedPayment.Note(batch, counted);
        }

        Locks.Release(batch);
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    // What every decision writes, alert or not: what else belongs to its transaction goes in here.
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
        // What is written here belongs to the payment's trace, not to that of its group.
        Activity.Current = pending.Trace;
        if (pending.Ring is { RingId: not null } ring)
        {
            // What is one alert depends on the ring: it must not change meanwhile.
            pending.Ring = await rings.HoldAsync(connection, ring, cancellation);
        }

        await using var batch = new NpgsqlBatch(connection);
        await AddAsync(batch, [pending], cancellation);
        if (!raises)
        {
            Outbox.Add(batch, [AlertWriter.Scored(pending.Decision!, pending.Trace?.Id)]);
        }

        // Alerts and cases are not all found by their keys.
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
