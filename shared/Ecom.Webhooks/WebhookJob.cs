using Ecom.Storage.Jobs;
using Ecom.Storage.Restores;
using Microsoft.Extensions.Logging;

namespace Ecom.Webhooks;

/// <summary>
/// Sends events to webhooks from one replica at a time. Webhooks are served in parallel, so a slow receiver delays only
/// itself. A crash before a response is recorded sends the event again with the same delivery id.
/// </summary>
internal sealed class WebhookJob(
    WebhookStore webhooks,
    DeliveryStore deliveries,
    WebhookSender sender,
    WebhookFeed feed,
    RestorePauseCheck pause,
    Leases leases,
    TimeProvider clock,
    ILogger<WebhookJob> logger)
    : LeasedJob("webhooks", TimeSpan.FromMilliseconds(250), leases, logger)
{
    private const int BatchSize = 40;
    private const int MaxConcurrency = 4;
    private static readonly TimeSpan _pruneInterval = TimeSpan.FromHours(1);

    private DateTimeOffset _nextPruneAt;

    public override IReadOnlyList<string> Tables => ["webhooks", "webhook_deliveries", feed.Events];

    protected override TimeSpan IdleInterval => TimeSpan.Zero;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        await PruneIfDueAsync(cancellation);
        if (!await pause.IsPausedAsync(cancellation) && await deliveries.HasWebhooksAsync(cancellation))
        {
            await KeepSendingAsync(cancellation);
        }
    }

    private async Task PruneIfDueAsync(CancellationToken cancellation)
    {
        if (clock.GetUtcNow() >= _nextPruneAt)
        {
            // The next pruning is scheduled first, so that repeated failures cannot block deliveries.
            _nextPruneAt = clock.GetUtcNow() + _pruneInterval;
            if (await deliveries.PruneBatchAsync(cancellation))
            {
                _nextPruneAt = default;
            }
        }
    }

    private async Task KeepSendingAsync(CancellationToken cancellation)
    {
        var busy = new Dictionary<Guid, Task>();
        try
        {
            while (true)
            {
                // The lease may be held for months.
                await PruneIfDueAsync(cancellation);
                await deliveries.FanOutAsync(cancellation);
                foreach (var (webhookId, work) in busy.Where(pair => pair.Value.IsCompleted).ToArray())
                {
                    busy.Remove(webhookId);
                    await work;
                }

                foreach (var webhookId in await deliveries.ListDueWebhooksAsync(cancellation))
                {
                    if (!busy.ContainsKey(webhookId))
                    {
                        busy.Add(webhookId, DeliverAsync(webhookId, cancellation));
                    }
                }

                if (busy.Count > 0)
                {
                    RunAgain();
                }

                await WaitAsync(cancellation);
                cancellation.ThrowIfCancellationRequested();
            }
        }
        finally
        {
            // Deliveries in flight must finish before another replica can take over.
            await Task.WhenAll(busy.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task DeliverAsync(Guid webhookId, CancellationToken cancellation)
    {
        var due = await deliveries.ListDueAsync(webhookId, BatchSize, cancellation);
        var isStopped = false;
        await Parallel.ForEachAsync(
            due.TakeWhile(_ => !Volatile.Read(ref isStopped)),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = cancellation },
            async (delivery, token) =>
            {
                var attempt = await sender.SendAsync(delivery, token);
                if (attempt.StopsWebhook)
                {
                    Volatile.Write(ref isStopped, true);
                    await webhooks.StopAsync(webhookId, attempt, token);
                }

                var state = await deliveries.RecordAttemptAsync(delivery, attempt, token);
                feed.Count(state == "pending" ? "retry" : state);
            });
    }
}
