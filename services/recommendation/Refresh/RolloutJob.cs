using Ecom.Recommendation.Rollouts;
using Ecom.Storage.Jobs;

namespace Ecom.Recommendation.Refresh;

/// <summary>Counts the visitors of the running rollout, and ends it when its test is decided.</summary>
internal sealed class RolloutJob(
    RolloutStore rollouts,
    RolloutVisitorStore visitors,
    CurrentModel current,
    TimeProvider clock,
    Leases leases,
    ILogger<RolloutJob> logger)
    : LeasedJob("rollouts", TimeSpan.FromSeconds(2), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["rollouts", "rollout_visitors"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        await visitors.CountAsync(cancellation);
        if (await rollouts.FindRunningAsync(cancellation) is { } running
            && RolloutAnalysis.Decide(running, clock.GetUtcNow(), current.Candidate?.Rollout.Number == running.Number)
                is var (state, verdict))
        {
            await rollouts.EndAsync(running.Number, state, verdict, cancellation);
        }
    }
}
