using Ecom.Storage.Jobs;

namespace Ecom.Recommendation.Experiments;

/// <summary>
/// Stops arms that violate a guard-rail, and stops the experiment when only the control is left. A sample ratio
/// mismatch is only reported.
/// </summary>
internal sealed partial class GuardRailJob(
    ExperimentStore experiments,
    ExposureStore exposures,
    TimeProvider clock,
    Leases leases,
    ILogger<GuardRailJob> logger)
    : LeasedJob("guard-rails", TimeSpan.FromSeconds(5), leases, logger)
{
    private const string Actor = "guard-rail";
    private readonly ILogger _logger = logger;

    public override IReadOnlyList<string> Tables => ["experiments", "exposures", "outcome_events"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        foreach (var experiment in await experiments.ReadRunningAsync(cancellation))
        {
            var stopped = experiment.StoppedArms.ToHashSet();
            var violations = await FindViolationsAsync(experiment, cancellation);
            foreach (var rail in violations.Where(one => stopped.Add(one.Arm)))
            {
                if (await experiments.StopArmAsync(experiment.Name, rail.Arm, Actor, cancellation))
                {
                    Telemetry.ArmsStopped.Add(1, new KeyValuePair<string, object?>("ecom.metric", rail.Metric));
                    LogStopped(experiment.Name, rail.Arm, rail.Metric, rail.Difference);
                }
            }

            if (stopped.Count >= experiment.Plan.Arms.Count - 1)
            {
                await experiments.StopAsync(experiment.Name, experiment.Plan.Arms[0].Name, Actor, cancellation);
            }
        }
    }

    // Counting scans every visitor of the experiment, so it is skipped when there are no guard-rails.
    private async Task<IReadOnlyList<GuardRailViolation>> FindViolationsAsync(
        Experiment experiment, CancellationToken cancellation) =>
        experiment.Plan.GuardRails.Count == 0
            ? []
            : ExperimentAnalysis.Compute(
                experiment,
                await exposures.CountAsync(experiment, clock.GetUtcNow(), cancellation)).BrokenGuardRails;

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Experiment {Experiment}: arm {Arm} stopped, {Metric} differs from the control by {Difference}")]
    private partial void LogStopped(string experiment, string arm, string metric, double difference);
}
