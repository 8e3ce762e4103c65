using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Settings;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Outcomes;

/// <summary>Counts the outcomes of responses, publishes model quality after each hour and deletes old data.</summary>
internal sealed class OutcomeJob(
    OutcomeStore outcomes,
    MetricStore metrics,
    OutcomeRetentionStore retention,
    SampleStore samples,
    CurrentSettings settings,
    IOptions<RecommendationOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<OutcomeJob> logger)
    : LeasedJob("outcomes", TimeSpan.FromSeconds(1), leases, logger)
{
    // How long after the end of an hour its click rate is measured.
    private static readonly TimeSpan _measureDelay = TimeSpan.FromMinutes(30);

    private DateTimeOffset _measuredUntil;

    public override IReadOnlyList<string> Tables => ["outcome_events"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (await outcomes.CountAsync(cancellation) is { Events: > 0 } counted)
        {
            Report(counted.Credits);
        }

        var until = Hours.Floor(clock.GetUtcNow() - _measureDelay);
        if (until > _measuredUntil)
        {
            await metrics.MeasureAsync(until, options.Value.MinResponsesPerMeasurement, cancellation);
            await retention.PruneAsync(cancellation);
            await samples.PruneAsync(until - SampleStore.Retention, cancellation);
            _measuredUntil = until;
        }
    }

    // Placement names are sent back by storefronts, so only known names become metric attributes.
    private void Report(IReadOnlyList<Credit> credits)
    {
        var known = credits.Where(credit => settings.Now.Find(credit.Response.Placement) is not null);
        foreach (var placement in known.GroupBy(credit => credit.Response.Placement))
        {
            Add(placement.Key, "click", placement.Sum(credit => credit.Clicks));
            Add(placement.Key, "cart", placement.Sum(credit => credit.Carts));
            Add(placement.Key, "buy", placement.Sum(credit => credit.Orders));
        }

        static void Add(string placement, string outcome, long count)
        {
            if (count > 0)
            {
                Telemetry.Outcomes.Add(count, new("ecom.placement", placement), new("ecom.outcome", outcome));
            }
        }
    }
}
