namespace Ecom.Console.Metrics;

/// <summary>The metrics of a period.</summary>
/// <param name="From">The start of the first step.</param>
/// <param name="To">The end of the last step.</param>
/// <param name="StepSeconds">The length of a step in seconds.</param>
/// <param name="Services">The services that have samples in the period.</param>
public sealed record MetricHistory(
    DateTimeOffset From, DateTimeOffset To, int StepSeconds, IReadOnlyList<ServiceMetrics> Services);

/// <summary>The metrics of one service.</summary>
/// <param name="Service">The name of the service, such as feature-store.</param>
/// <param name="Total">The whole period.</param>
/// <param name="Points">The steps, oldest first. A step without a sample is left out.</param>
public sealed record ServiceMetrics(string Service, MetricPoint Total, IReadOnlyList<MetricPoint> Points);

/// <summary>What a service did in one step.</summary>
/// <param name="At">The start of the step.</param>
/// <param name="Seconds">The time that the samples cover. Divide a count by it to get a rate.</param>
/// <param name="Requests">The number of API requests, without health checks and streams.</param>
/// <param name="Errors">The number of responses with a status of 500 or above.</param>
/// <param name="P50Ms">The estimated median latency in milliseconds, or null without requests.</param>
/// <param name="P95Ms">The estimated 95th percentile of the latency in milliseconds.</param>
/// <param name="P99Ms">The estimated 99th percentile of the latency in milliseconds. Estimates end at 10,000.</param>
/// <param name="AcceptedEvents">The number of events that ingestion accepted.</param>
/// <param name="RejectedEvents">The number of events that ingestion rejected.</param>
/// <param name="PublishedMessages">The number of messages published.</param>
/// <param name="OutboxMessages">The most messages seen waiting to be published.</param>
/// <param name="FailedMessages">The most failed messages seen waiting for an operator.</param>
public sealed record MetricPoint(
    DateTimeOffset At,
    double Seconds,
    long Requests,
    long Errors,
    double? P50Ms,
    double? P95Ms,
    double? P99Ms,
    long AcceptedEvents,
    long RejectedEvents,
    long PublishedMessages,
    long OutboxMessages,
    long FailedMessages)
{
    internal static MetricPoint From(MetricSample sample) => new(
        sample.At, sample.Seconds, (long)sample.Requests, (long)sample.Errors,
        sample.GetLatency(0.5), sample.GetLatency(0.95), sample.GetLatency(0.99),
        (long)sample.Accepted, (long)sample.Rejected, (long)sample.Published, (long)sample.Outbox, (long)sample.Failed);
}
