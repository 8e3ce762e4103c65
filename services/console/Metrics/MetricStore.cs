using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Console.Metrics;

/// <summary>Keeps a week of samples in the table <c>metric_samples</c>.</summary>
internal sealed class MetricStore(NpgsqlDataSource database)
{
    public const int RetentionHours = 7 * 24;

    private static readonly string _bucketSums =
        string.Join(", ", MetricSample.Bounds.Select((_, index) => $"sum(latency_buckets[{index + 1}])"));

    public Task AddAsync(MetricSample sample, CancellationToken cancellation) => database.ExecuteAsync(
        """
        insert into metric_samples (
            at, service, seconds, requests, errors, latency_buckets, accepted, rejected, published, outbox, failed)
        values (@At, @Service, @Seconds, @Requests, @Errors, @LatencyBuckets, @Accepted, @Rejected, @Published,
            @Outbox, @Failed)
        on conflict do nothing
        """,
        sample,
        cancellation);

    /// <summary>Adds up the samples of each service in steps of equal length, oldest first.</summary>
    public Task<List<MetricSample>> ListAsync(DateTimeOffset start, TimeSpan step, CancellationToken cancellation) =>
        database.QueryAsync<MetricSample>(
            $"""
            select date_bin(@step, at, @start) as at, service, sum(seconds) as seconds, sum(requests) as requests,
                sum(errors) as errors, array[{_bucketSums}] as latency_buckets, sum(accepted) as accepted,
                sum(rejected) as rejected, sum(published) as published, max(outbox) as outbox, max(failed) as failed
            from metric_samples
            where at >= @start
            group by 1, 2
            order by 1
            """,
            new { start, step },
            cancellation);

    public Task PruneAsync(DateTimeOffset before, CancellationToken cancellation) =>
        database.ExecuteAsync("delete from metric_samples where at < @before", new { before }, cancellation);
}
