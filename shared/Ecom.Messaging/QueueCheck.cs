using Ecom.Messaging.Failures;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Messaging;

/// <summary>
/// Reports healthy if each of this service's queues has a consumer. A connection is not enough, because consumers can
/// disappear while it stays open. Also reports each queue's depth, consumers and failed messages, and the messages in
/// the delay queues.
/// </summary>
internal sealed class QueueCheck(
    Broker broker,
    ConsumerQueues queues,
    FailureQueues failures,
    ParkedCounts parked,
    InFlightMessages held,
    QueueMetrics metrics,
    IEnumerable<TableQueue> tables) : IHealthCheck
{
    // An unknown count must not read as empty.
    private const long UnknownCount = 1;

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var lengths = new Dictionary<string, long>();
        try
        {
            return await InspectAsync(lengths, cancellationToken);
        }
        catch (Exception error) when (error is BrokerUnreachableException or OperationInterruptedException)
        {
            return HealthCheckResult.Unhealthy(
                ServerCertificate.DescribeFailure(error) ?? "RabbitMQ cannot be reached.");
        }
        finally
        {
            metrics.Update(lengths);
        }
    }

    // The database's own check reports that it is unavailable.
    private static async Task<long> CountAsync(TableQueue table, CancellationToken cancellation)
    {
        try
        {
            return await table.CountAsync(cancellation);
        }
        catch (NpgsqlException)
        {
            return UnknownCount;
        }
    }

    private async Task<HealthCheckResult> InspectAsync(Dictionary<string, long> lengths, CancellationToken cancellation)
    {
        var data = new Dictionary<string, object>();
        var (unconsumed, unknown) = (new List<string>(), new List<string>());
        foreach (var name in queues.Names)
        {
            var queue = await broker.ReadQueueAsync(name, cancellation);
            lengths[name] = queue is { IsUnknown: true } ? UnknownCount : queue?.Messages ?? 0;
            data[name] = new
            {
                messages = lengths[name] + held.Count(name),
                consumers = queue?.Consumers ?? 0,

                // A failed message is retried and replayed through the live queue.
                errors = name == failures.Live
                    ? parked.Total + ((await broker.ReadQueueAsync(failures.Errors, cancellation))?.Messages ?? 0)
                    : 0,
            };
            if (queue is { IsUnknown: true })
            {
                unknown.Add(name);
            }
            else if (queue is null || queue.Consumers == 0)
            {
                unconsumed.Add(name);
            }
        }

        foreach (var (name, delay) in queues.Names.Count == 0 ? [] : failures.Delays)
        {
            var waiting = await broker.ReadQueueAsync(name, cancellation);
            lengths[name] = waiting?.Messages ?? 0;
            data[name] = new { messages = lengths[name], delaySeconds = delay.TotalSeconds };
        }

        // Counted last, because messages move from the queues to these tables.
        foreach (var table in tables)
        {
            lengths[table.Name] = await CountAsync(table, cancellation);
            data[table.Name] = new { messages = lengths[table.Name] };
        }

        return (unconsumed, unknown) switch
        {
            ([], []) => HealthCheckResult.Healthy(data: data),
            ([], _) => HealthCheckResult.Degraded(
                $"RabbitMQ is too busy to report on {string.Join(", ", unknown)}.", data: data),
            _ => HealthCheckResult.Unhealthy($"No consumer on {string.Join(", ", unconsumed)}.", data: data),
        };
    }
}
