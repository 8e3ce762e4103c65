using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Lists.Popular;

/// <summary>Recomputes the popular products of each segment and writes the lists to Redis.</summary>
internal sealed class SegmentJob(
    SegmentStore segments,
    ListStore lists,
    IOptions<RecommendationOptions> options,
    Leases leases,
    ILogger<SegmentJob> logger)
    : LeasedJob("segments", options.Value.SegmentInterval, leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation) =>
        await lists.WriteSegmentsAsync(await segments.ReadPopularAsync(
            ListSettings.PopularDays, options.Value.ListLength, cancellation));
}
