using Ecom.ServiceDefaults.Jobs;
using MassTransit;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// Starts the bus again when a queue of this service stays without a consumer although the broker answers: after a
/// broker died, MassTransit sometimes forgets one, and its messages would wait for ever. If the bus cannot be started
/// again, the service ends: whatever runs it starts a new one.
/// </summary>
/// <remarks>MassTransit cannot start a bus again whose stop was cut off because a message took too long.</remarks>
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
                // Mostly the broker is down, and nobody can read.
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

    // Some of what MassTransit waits for does not end with the token.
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
        Message = "Queue {Queue} had no consumer for {Patience} although the broker answers: restarting the bus")]
    private partial void LogForgotten(string queue, TimeSpan patience);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "Queue {Queue} still has no consumer: ending the service, so that it is started again")]
    private partial void LogGivingUp(string queue);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot check that every queue has a consumer, or restart the bus: {Reason}")]
    private partial void LogNotKnown(string reason);
}
