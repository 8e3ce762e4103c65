using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud.Scoring;

/// <summary>
/// Monitors the champion. It raises an alarm when scores drift, suspends the model on broken inputs or bad outcomes,
/// keeps daily reviews within the team's budget, and measures scores against labels.
/// </summary>
internal sealed partial class ModelJob(
    ModelStore models,
    CurrentModels current,
    RecentDecisionReader recent,
    PolicyStore policies,
    QualityStore quality,
    IOptions<FraudOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ModelJob> logger)
    : LeasedJob("models", options.Value.Model.CheckInterval, leases, logger)
{
    private const int MaxScored = 200_000;

    // Smaller relative price changes are ignored, because each change stores a new policy.
    private const double MinPriceChange = 0.05;

    private static readonly TimeSpan _minSpan = TimeSpan.FromHours(1);

    // Pricing reads many payments and the budget is daily, so it runs infrequently.
    private static readonly TimeSpan _pricingInterval = TimeSpan.FromMinutes(10);

    private readonly DriftSample _sample = new(recent.ReadVectorsAsync);

    // A week with nothing to measure is not checked again on the same day.
    private DateTime _measuredOn;

    private DateTimeOffset _pricedAt;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var today = clock.GetUtcNow().UtcDateTime.Date;
        if (today != _measuredOn)
        {
            await quality.MeasureAsync(clock.GetUtcNow(), cancellation);
            _measuredOn = today;
        }

        var roles = await models.ReadRolesAsync(cancellation);
        if (roles.FirstOrDefault(role => role.Role == "champion") is { } champion
            && await current.FindAsync(champion.Version, cancellation) is { } served)
        {
            await MonitorAsync(champion, served, cancellation);
            await UpdatePriceAsync(champion, cancellation);
        }
    }

    private async Task MonitorAsync(ModelRole champion, ServedModel served, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var limits = options.Value.Model;
        var newest = await recent.ListNewestAsync(champion.Since, limits.DriftPayments, cancellation);
        var hadAlarm = champion.ReadDrift()?.Alarm is not null;
        var drift = (await _sample.CompareAsync(served, newest, now, cancellation)).WithAlarm(limits, hadAlarm);
        Telemetry.Drift.Record(drift.Score);
        if (drift.Alarm is not null && !hadAlarm)
        {
            LogAlarm(drift.Alarm);
        }

        var reason = drift.GetSuspensionReason(served, limits)
            ?? (await recent.CountOutcomesAsync(champion.Version, [.. newest], cancellation)).SuspensionReason;
        if (await models.SaveDriftAsync(champion, drift, reason, cancellation))
        {
            LogSuspended(reason!);
        }
        else if (reason is null && champion.SuspendedBy == ModelStore.Guard && await models.ResumeAsync(
            champion.Version, "The reason for the suspension is gone.", ModelStore.Guard, cancellation))
        {
            LogResumed(champion.Version);
        }
    }

    private async Task UpdatePriceAsync(ModelRole champion, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        if (now - _pricedAt < _pricingInterval)
        {
            return;
        }

        _pricedAt = now;
        var costs = options.Value.Costs;
        var begin = champion.Since > now.AddDays(-1) ? champion.Since : now.AddDays(-1);
        var scored = await recent.ReadScoredAsync(champion.Version, begin, MaxScored, cancellation);
        var isFull = scored.Count == MaxScored;
        var span = now - (isFull ? scored[^1].AttemptedAt : begin);
        if (span < _minSpan && !isFull)
        {
            return;
        }

        var policy = current.Snapshot.Policy;
        var price = ReviewBudget.ComputePrice(scored, policy, (long)(costs.ReviewsPerDay * span.TotalDays));
        if (Math.Abs(price - policy.ReviewPrice) > MinPriceChange * Math.Max(price, policy.ReviewPrice))
        {
            await policies.SetPriceAsync(price, cancellation);
            LogPriced(price);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The model's scores have shifted, possibly by an attack: {Alarm}")]
    private partial void LogAlarm(string alarm);

    [LoggerMessage(Level = LogLevel.Error, Message = "The model is suspended and only rules are used: {Reason}")]
    private partial void LogSuspended(string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Version {Version} of the model has been resumed")]
    private partial void LogResumed(int version);

    [LoggerMessage(Level = LogLevel.Information, Message = "The minimum expected gain of a review is now {Price}")]
    private partial void LogPriced(double price);
}
