using System.Diagnostics;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>Revises stored decisions when results from the bank or other systems' reports arrive.</summary>
/// <remarks>
/// It uses the rules, model and costs of the first decision. Call it on the connection that holds the payments' locks.
/// </remarks>
internal sealed class RevisionWriter(
    CurrentRules rules,
    RuleSetStore ruleSets,
    CurrentModels models,
    PolicyStore policies,
    EvidenceWriter evidence,
    RevisedAlertWriter alerts,
    Outbox outbox,
    TimeProvider clock)
{
    /// <summary>Applies the new results of repeated payments. Those that affect no alert share one commit.</summary>
    public async Task WriteAsync(
        NpgsqlConnection connection, IReadOnlyList<PendingPayment> round, CancellationToken cancellation)
    {
        var simple = new List<(PendingPayment, Decision)>();
        foreach (var pending in round.Where(one => one is { IsFirst: false, Decision: not null }))
        {
            var (before, now) = (pending.Decision!, StoredTime.Truncate(clock.GetUtcNow()));
            var (fuller, added) = await evidence.AddAsync(connection, pending, cancellation);

            // Another system may have its own name for the order.
            var result = pending.BankResult;
            result = pending.Report is null || before.OrderId is null ? result : result with { OrderId = null };
            if (fuller.Record(result, pending.RejectsConflicts, now, added) is not { } recorded)
            {
                continue;
            }

            var revised = HoldIfTaken(before, await EvaluateAsync(connection, pending, recorded, cancellation));
            var changesDecision = revised.Action != before.Action || revised.NeedsAlert != before.NeedsAlert;
            var reportAddsOrder = pending.Report is not null && revised.OrderId != before.OrderId;
            var changesOutcome = revised.IsDeclined != before.IsDeclined;
            var changesDetails = revised.Risk != before.Risk || reportAddsOrder || changesOutcome;
            var changesAlert = changesDecision || (revised.NeedsAlert && changesDetails);
            if (!changesAlert && revised.ExpectedLoss == before.ExpectedLoss)
            {
                simple.Add((pending, revised));
                continue;
            }

            // The alert belongs to the result's trace, not to the batch's.
            Activity.Current = pending.Trace;
            if (changesAlert)
            {
                revised = await alerts.TryUpdateAsync(connection, pending, revised, cancellation)
                    ?? HoldIfTaken(before, recorded.Revise(before.ToResult() with { StepUp = false }));
            }

            if (before.AlertId is not null)
            {
                await RevisedAlertWriter.UpdateLossAsync(connection, revised, cancellation);
            }

            await CommitAsync(connection, [(pending, revised)], cancellation);
            outbox.WakeRelay();
        }

        if (simple.Count > 0)
        {
            await CommitAsync(connection, simple, cancellation);
        }
    }

    // A checkout that got Block after the bank's authorisation has voided it, so that block stands.
    private static Decision HoldIfTaken(Decision before, Decision revised) =>
        revised.IsTaken && before is not { Action: FraudDecision.Block, Succeeded: true }
            ? revised.Revise(revised.ToResult().WithoutBlock())
            : revised;

    private async Task<Decision> EvaluateAsync(
        NpgsqlConnection connection, PendingPayment pending, Decision decision, CancellationToken cancellation)
    {
        var (newest, before) = (decision.Revisions[^1], decision.ToResult());
        var checks = newest.Result.GetTexts();
        if (!newest.Result.CanChange(before) && (newest.AddedFields is [] || before.Decision == FraudDecision.Block))
        {
            return decision;
        }

        var (current, serving) = (rules.Snapshot, models.Snapshot);
        var ruleSet = await ruleSets.FindAsync(decision.DecidedBy, cancellation) ?? current.Active;
        var policy = await policies.FindAsync(decision.Policy ?? "", cancellation) ?? serving.Policy;
        var model = decision.Prediction is not { Version: var version } ? null
            : serving.Champion?.Version == version ? serving.Champion
            : await models.FindAsync(version, cancellation);
        decision = decision with { Listed = [.. decision.Listed.Union(current.Lists.FindHits(checks, newest.At))] };
        var facts = decision.Facts;
        var assessment = model?.Assess(facts.Vector, policy, decision.Amount.BaseAmount);
        facts = facts with
        {
            Opinion = assessment?.Prediction ?? facts.Opinion,
            CanStepUp = facts.CanStepUp && decision.StepUp,

            // A clearance that has ended does not help to release a payment.
            ClearedReasons =
                before.IsStopped ? [.. facts.ClearedReasons.Intersect(pending.ClearedReasons)] : facts.ClearedReasons,
        };
        var after = ReleasePolicy.Choose(
            ruleSet, decision.BankResult, before, RiskCombiner.Decide(ruleSet, facts, policy, assessment));
        if (before.IsStopped && after is { IsStopped: false, IsCleared: false })
        {
            after = await ReleaseCheck.FindObjectionAsync(connection, decision, current, cancellation) ?? after;
        }

        return decision.Revise(after);
    }

    private static async Task CommitAsync(
        NpgsqlConnection connection,
        List<(PendingPayment Pending, Decision Revised)> revisions,
        CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        revisions.ForEach(one => DecisionUpdateQuery.Add(batch, one.Revised));
        batch.Add(LockStore.CommitAndKeep);
        await batch.ExecuteNonQueryAsync(cancellation);
        foreach (var (pending, revised) in revisions)
        {
            Telemetry.CountRevision(pending.Decision!, revised);
            pending.SetStored(revised);
        }
    }
}
