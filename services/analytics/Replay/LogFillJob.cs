using Ecom.Analytics.Messages;
using Ecom.Analytics.Visits;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Storage.Settings;
using MassTransit;

namespace Ecom.Analytics.Replay;

/// <summary>Reads the products, events and segments from before the service's first start, a page at a time.</summary>
/// <remarks>
/// The consumers run meanwhile and use the same writers, so a message that arrives both ways, or a page that is read
/// again after a crash, counts once.
/// </remarks>
internal sealed partial class LogFillJob(
    LogFillStore fills,
    SalesWriter sales,
    VisitWriter visits,
    IBusControl bus,
    IServiceProvider services,
    Leases leases,
    ILogger<LogFillJob> logger) : LeasedJob("log-fill", TimeSpan.FromSeconds(2), leases, logger)
{
    private const string Service = "analytics";
    private const string Query = "limit=1000&orderChanges=true";

    public override IReadOnlyList<string> Tables => ["log_fill"];

    /// <summary>A page is written again after an outage, but one that timed out would only time out again.</summary>
    internal static bool ShouldRetry(Exception error) => error is OperationCanceledException
        || (PostgresFailure.IsTransient(error) && error.InnerException is not TimeoutException);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var fill = await fills.ReadAsync(cancellation);
        if (!fill.Done)
        {
            await fills.RenewInboxAsync(cancellation);
        }

        // The queues must exist to receive what follows the last page, and days need the shop's time zone.
        if (fill.Stage == LogFill.Finished
            || bus.CheckHealth().Status != BusHealthStatus.Healthy
            || SharedSettings.Shop.IsPending(services))
        {
            return;
        }

        var log = services.GetRequiredService<MessageLog>();
        if (fill.Stage == LogFill.Products)
        {
            await ReadStageAsync(log.ReadProductsAsync(fill.Cursor, cancellation), LogFill.Events);
        }

        if (fill.Stage == LogFill.Events)
        {
            await ReadStageAsync(log.ReadEventsAsync(fill.Cursor, cancellation, Query), LogFill.Segments);
        }

        if (fill.Stage == LogFill.Segments)
        {
            await foreach (var segments in services.GetRequiredService<SegmentClient>().ReadAsync(cancellation))
            {
                await sales.WriteAsync([segments], cancellation);
            }

            await fills.SaveAsync(fill with { Stage = LogFill.Finished }, cancellation);
            LogDone(fill.Messages);
        }

        async Task ReadStageAsync(IAsyncEnumerable<LogPage> pages, string nextStage)
        {
            await foreach (var page in pages)
            {
                Message[] messages = [.. page.Messages.Select(Parse).OfType<Message>()];
                await WriteAsync(messages, cancellation);
                fill = fill with
                {
                    Stage = page.CaughtUp ? nextStage : fill.Stage,
                    Cursor = page.CaughtUp ? null : page.Next,
                    Messages = fill.Messages + page.Messages.Count,
                    ReachedAt = messages.Max(message => (message.Body as OrderPlaced)?.ReceivedAt) ?? fill.ReachedAt,
                };
                await fills.SaveAsync(fill, cancellation);
                await fills.RenewInboxAsync(cancellation);
            }
        }
    }

    private async Task WriteAsync(Message[] messages, CancellationToken cancellation)
    {
        var byKind = messages.ToLookup(message => message.Body is InteractionsRecorded);
        try
        {
            await visits.WriteAsync(
                [.. byKind[true].Select(one => (one.Entry, (InteractionsRecorded)one.Body))], cancellation);
            await sales.WriteAsync([.. byKind[false].Select(one => one.Body)], cancellation);
        }
        catch (Exception error) when (!ShouldRetry(error))
        {
            // One bad message must not stop the fill. The consumers write the others, and park that one.
            LogQueued(error, messages.Length);
            foreach (var (entry, body) in messages)
            {
                var queue = await bus.GetSendEndpoint(new Uri($"exchange:{QueueNames.GetLive(Service)}"));
                await queue.Send(body, (SendContext context) => context.MessageId = entry.MessageId, cancellation);
            }
        }
    }

    private static Message? Parse(LogMessage message) =>
        message.Read() is var body and (InteractionsRecorded or OrderPlaced or OrderChanged or OrderCancelled
            or OrderRefunded or ProductChanged or CustomerIdentified)
            ? new Message(new InboxEntry(QueueNames.GetConsumer(Service, message.Name), message.MessageId), body)
            : null;

    [LoggerMessage(Level = LogLevel.Information, Message = "Finished reading {Messages} messages from the event log")]
    private partial void LogDone(long messages);

    [LoggerMessage(
        Level = LogLevel.Warning, Message = "Cannot write a page of the event log: queueing its {Messages} messages")]
    private partial void LogQueued(Exception error, int messages);

    private sealed record Message(InboxEntry Entry, object Body);
}
