using Ecom.ServiceDefaults.Jobs;
using MassTransit;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// Restarts the bus when one of this service's queues has no consumer although the broker is reachable. After a broker
/// crash, MassTransit sometimes loses a consumer, and its messages would wait forever. If the restart fails, the
/// service exits so that its supervisor starts a new process.
/// </summary>
/// <remarks>MassTransit cannot restart a bus whose stop timed out because a message took too long.</remarks>
internal sealed partial class ConsumerWatch(
    Broker broker,
    ConsumerQueues queues,
    IBusControl bus,
    IHostApplicationLifetime lifetime,
    IOptions<MessagingOptions> options,
    TimeProvider clock,
    ILogger<ConsumerWatch> logger) : BackgroundService
{
    private static readonly TimeSpan _limit = TimeSpan.FromSeconds(15);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var patience = options.Value.MissingConsumerTimeout;
        long? since = null;
        var outage = new Outage(clock);
        using var timer = new PeriodicTimer(patience / 6, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                var unread = await FindUnreadAsync(stoppingToken);
                outage.TryEnd();
                since = unread is null ? null : since ?? clock.GetTimestamp();
                if (since is { } begin && clock.GetElapsedTime(begin) >= patience)
                {
                    since = null;
                    LogForgotten(unread!, patience);
                    await StartAgainAsync(stoppingToken);
                    if (await FindUnreadAsync(stoppingToken) is { } still)
                    {
                        LogGivingUp(still);
                        Environment.ExitCode = 1;
                        lifetime.StopApplication();
                        return;
                    }
                }
            }
            catch (Exception error) when (!stoppingToken.IsCancellationRequested)
            {
                // Usually the broker is down, so no consumer is expected.
                since = null;
                if (outage.IsNews(error))
                {
                    LogNotKnown(error.Message);
                }
            }
        }
    }

    private async Task<string?> FindUnreadAsync(CancellationToken cancellation)
    {
        foreach (var name in queues.Names)
        {
            if (await broker.ReadQueueAsync(name, cancellation) is { Consumers: 0 })
            {
                return name;
            }
        }

        return null;
    }

    private async Task StartAgainAsync(CancellationToken cancellation)
    {
        await WithinLimitAsync(bus.StopAsync, cancellation);
        await WithinLimitAsync(bus.StartAsync, cancellation);
    }

    // Some of MassTransit's waits ignore the cancellation token.
    private async Task WithinLimitAsync(Func<CancellationToken, Task> act, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_limit);
        await act(limit.Token).WaitAsync(_limit + TimeSpan.FromSeconds(1), clock, cancellation)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellation.ThrowIfCancellationRequested();
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Queue {Queue} had no consumer for {Patience} although the broker is up: restarting the bus")]
    private partial void LogForgotten(string queue, TimeSpan patience);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "Queue {Queue} still has no consumer: exiting so that the service is restarted")]
    private partial void LogGivingUp(string queue);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot check that every queue has a consumer, or restart the bus: {Reason}")]
    private partial void LogNotKnown(string reason);
}
