using System.Diagnostics;
using System.Diagnostics.Metrics;
using Ecom.Hosting;
using Ecom.Hosting.Telemetry;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.Messaging.Pages;

/// <summary>Passes the messages of a page to their consumers, all at once, so that they are written together.</summary>
/// <remarks>
/// A message that fails moves to the live queue, where it is retried and parked alone. The rest of its page completes.
/// </remarks>
internal sealed partial class PageReader(
    IServiceProvider services,
    Subscriptions subscriptions,
    ServiceIdentity identity,
    Broker broker,
    TimeProvider clock,
    ILogger<PageReader> logger)
{
    // History waits for an unavailable server instead of filling the live queue. A message can also be the cause of
    // its own timeout, so the wait ends.
    private static readonly TimeSpan _maxOutage = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan _retryDelay = TimeSpan.FromSeconds(2);

    private static readonly Meter _meter = new("Ecom.Messaging");
    private static readonly Counter<long> _consumed = _meter.CreateCounter<long>(
        "ecom.messages.paged", "{message}", "Messages consumed from pages. Attributes: `messaging.destination.name`.");

    /// <summary>While the caller consumes a page of history, a task that ends once all of it is handed over.</summary>
    public static AsyncLocal<Task?> HistoryPage { get; } = new();

    /// <summary>Consumes the messages for which the service has a consumer.</summary>
    public async Task ConsumeAsync(ConsumeContext<Page> page, string queue, Dictionary<string, Subscription> consumers)
    {
        await using var scope = services.CreateAsyncScope();
        var (started, isHistory) = (Stopwatch.GetTimestamp(), queue == QueueNames.GetHistory(identity.Name));
        var items = Select(page.Message.Items);
        var failed = await TryAsync(items);
        while (isHistory && failed.Any(one => IsOutage(one.Error)) && Stopwatch.GetElapsedTime(started) < _maxOutage)
        {
            await Task.Delay(_retryDelay, page.CancellationToken);
            failed = await TryAsync([.. failed.Select(one => one.Item)]);
        }

        if (failed is [var (_, error), ..])
        {
            await SplitAsync(failed.Select(one => one.Item), page.CancellationToken);
            Activity.Current.Fail(error);
            LogSplit(failed.Length, items.Length, queue, error.Message);
        }

        _consumed.Add(items.Length - failed.Length, new TagList { { "messaging.destination.name", queue } });

        async Task<(PageItem Item, Exception Error)[]> TryAsync(PageItem[] some)
        {
            var handedOver = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            HistoryPage.Value = isHistory ? handedOver.Task : null;
            var tasks = Array.ConvertAll(
                some, item => consumers[item.Exchange].ConsumeAsync(page, item, scope.ServiceProvider));
            handedOver.SetResult();
            await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return
            [
                .. some.Zip(tasks).Where(one => !one.Second.IsCompletedSuccessfully).Select(one =>
                    (one.First, one.Second.Exception?.InnerException ?? new OperationCanceledException())),
            ];
        }
    }

    /// <summary>Sends this service's messages to its live queue, one by one.</summary>
    public async Task SplitAsync(IEnumerable<PageItem> items, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        await using var publisher = new OutboxPublisher(await broker.OpenChannelAsync(cancellation));
        var (queue, now) = (QueueNames.GetLive(identity.Name), clock.GetUtcNow());
        await Task.WhenAll(Select(items).Select(item => publisher.SendAsync(queue, item, now, cancellation)));
    }

    private static bool IsOutage(Exception error) =>
        error is TimeoutException or RedisConnectionException or NpgsqlException { IsTransient: true };

    private PageItem[] Select(IEnumerable<PageItem> items) =>
        [.. items.Where(item => subscriptions.Exchanges.Contains(item.Exchange))];

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Failed} of {All} messages in a page of {Queue} failed and are retried separately: {Reason}")]
    private partial void LogSplit(int failed, int all, string queue, string reason);
}
