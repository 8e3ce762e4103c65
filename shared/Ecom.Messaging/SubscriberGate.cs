using Ecom.Storage.Postgres;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Messaging;

/// <summary>
/// Blocks the relay until every subscriber's queue exists and is bound, because RabbitMQ also confirms messages that no
/// queue receives.
/// </summary>
/// <remarks>
/// MassTransit binds a queue before consuming it, and bindings are durable. Once a queue has been seen with a consumer,
/// it therefore counts as bound for as long as it exists.
/// </remarks>
internal sealed partial class SubscriberGate(
    IOptions<MessagingOptions> options,
    Broker broker,
    NpgsqlDataSource database,
    TimeProvider clock,
    ILogger<SubscriberGate> logger)
{
    private static readonly TimeSpan _recheck = TimeSpan.FromSeconds(30);
    private DateTimeOffset _openUntil;

    /// <summary>Whether the last check is recent enough to publish.</summary>
    public bool IsOpen => clock.GetUtcNow() < _openUntil;

    public async Task WaitAsync(CancellationToken cancellation)
    {
        if (IsOpen)
        {
            return;
        }

        string? reported = null;
        while (await FindMissingAsync(cancellation) is { } missing)
        {
            if (reported != missing)
            {
                LogWaiting(missing);
                reported = missing;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(500), clock, cancellation);
        }

        _openUntil = clock.GetUtcNow() + _recheck;
    }

    /// <summary>Closes the gate, so that the next publish checks again.</summary>
    public void Close() => _openUntil = default;

    private async Task<string?> FindMissingAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var confirmed = (await connection.QueryAsync<string>(
            "select queue from outbox_subscribers", null, cancellation)).ToHashSet();
        foreach (var queue in options.Value.Subscribers)
        {
            var state = await broker.ReadQueueAsync(queue, cancellation);
            if (state is null && confirmed.Contains(queue))
            {
                // The broker was replaced or lost its data. The queue will reappear shortly before its bindings do.
                await connection.ExecuteAsync(
                    "delete from outbox_subscribers where queue = @queue", new { queue }, cancellation);
            }

            if (state is null || (state.Consumers == 0 && !confirmed.Contains(queue)))
            {
                return queue;
            }

            if (!confirmed.Contains(queue))
            {
                await connection.ExecuteAsync(
                    "insert into outbox_subscribers (queue) values (@queue) on conflict do nothing",
                    new { queue },
                    cancellation);
            }
        }

        return null;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Publishing waits until queue {Queue} exists and is bound")]
    private partial void LogWaiting(string queue);
}
