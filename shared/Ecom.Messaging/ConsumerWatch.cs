using Ecom.Hosting.Jobs;
using MassTransit;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.Messaging;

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
    JobWaker jobs,
    TimeProvider clock,
    ILogger<ConsumerWatch> logger) : BackgroundService
{
    private static readonly TimeSpan _restartTimeout = TimeSpan.FromSeconds(15);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var timeout = options.Value.MissingConsumerTimeout;
        long? since = null;
        var outage = new Outage(clock);
        using var timer = new PeriodicTimer(timeout / 2, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                var unconsumed = await FindUnconsumedAsync(stoppingToken);
                outage.TryEnd();
                since = unconsumed is null ? null : since ?? clock.GetTimestamp();
                timer.Period = timeout / (since is null ? 2 : 6);
                if (since is { } begin && clock.GetElapsedTime(begin) >= timeout)
                {
                    since = null;
                    LogConsumerMissing(unconsumed!, timeout);
                    await RestartBusAsync(stoppingToken);
                    if (await FindUnconsumedAsync(stoppingToken) is { } still)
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
                if (outage.ShouldLog(error))
                {
                    LogCheckFailed(error.Message);
                }
            }

            // The health checks of an idle service would report this late.
            if (since is not null || outage.IsOngoing)
            {
                jobs.NotifyActive();
            }
        }
    }

    private async Task<string?> FindUnconsumedAsync(CancellationToken cancellation)
    {
        foreach (var name in queues.Names)
        {
            if (await broker.ReadQueueAsync(name, cancellation) is { Consumers: 0, IsUnknown: false })
            {
                return name;
            }
        }

        return null;
    }

    private async Task RestartBusAsync(CancellationToken cancellation)
    {
        await RunWithTimeoutAsync(bus.StopAsync, cancellation);
        await RunWithTimeoutAsync(bus.StartAsync, cancellation);
    }

    // Some of MassTransit's waits ignore the cancellation token.
    private async Task RunWithTimeoutAsync(Func<CancellationToken, Task> act, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_restartTimeout);
        await act(limit.Token).WaitAsync(_restartTimeout + TimeSpan.FromSeconds(1), clock, cancellation)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellation.ThrowIfCancellationRequested();
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Queue {Queue} had no consumer for {Patience} although the broker is up: restarting the bus")]
    private partial void LogConsumerMissing(string queue, TimeSpan patience);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "Queue {Queue} still has no consumer: exiting so that the service is restarted")]
    private partial void LogGivingUp(string queue);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot check that every queue has a consumer, or restart the bus: {Reason}")]
    private partial void LogCheckFailed(string reason);
}
