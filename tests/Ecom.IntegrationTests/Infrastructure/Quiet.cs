using Ecom.Fraud.Alerts;
using Ecom.Hosting.Jobs;
using Ecom.Messaging;
using Ecom.Messaging.Failures;
using Ecom.Profiling.Destinations.Sync;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Serving;
using Ecom.Storage.Jobs;
using Ecom.Storage.Retention;
using Ecom.Storage.Settings;
using Ecom.Testing;
using Ecom.Webhooks;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>Waits until services have nothing left to do, so that a test can read their final state once.</summary>
internal static class Quiet
{
    /// <summary>
    /// Returns when the outboxes are empty, all messages are consumed, and each job and cache has run since then.
    /// </summary>
    /// <remarks>It does not wait for training runs, outgoing webhooks or work that a setting delays.</remarks>
    public static async Task SettleAsync(params IReadOnlyCollection<ServiceHost> services)
    {
        using var deliveries = new Deliveries(services);
        await Eventually.ReadAsync(TrySettleAsync, work => work.Length == 0);

        // A message is uncounted while it moves from one place to the next, and a job may publish new ones.
        async Task<string> TrySettleAsync()
        {
            var before = deliveries.Count;
            if (await DescribeWorkAsync(services) is [_, ..] waiting)
            {
                return waiting;
            }

            await Task.WhenAll(services.Select(RunJobsAsync));
            return await DescribeWorkAsync(services) + (deliveries.Count == before ? "" : "Messages keep arriving.");
        }
    }

    // Jobs read the caches, and caches load what the jobs have stored. The ones left out wait within a cycle,
    // or only delete old rows.
    private static async Task RunJobsAsync(ServiceHost service)
    {
        var running = service.Services.GetServices<IHostedService>()
            .Where(one => one is BackgroundService { ExecuteTask.IsCompleted: false })
            .Where(one => one is not (SettingsFollower or AlertRelayJob or WebhookJob or DestinationJob))
            .Where(one => one is not (MessageRetention or DataRetentionJob))
            .ToArray();
        await RefreshCachesAsync();

        // One job may prepare the work of another, as forecasts do for reorder proposals.
        for (var pass = 0; pass < 2; pass++)
        {
            await Task.WhenAll(running.OfType<LeasedJob>().Select(JobCycle.RunAsync));
        }

        await RefreshCachesAsync();

        async Task RefreshCachesAsync()
        {
            foreach (var cache in running.OfType<PollingCache>())
            {
                await JobCycle.RunAsync(cache);
            }
        }
    }

    /// <summary>Names the places in which work is waiting, or returns an empty text.</summary>
    public static async Task<string> DescribeWorkAsync(IEnumerable<ServiceHost> services)
    {
        var places = await Task.WhenAll(
            services.Select(async service => await InspectAsync(service.Services).ToArrayAsync()));
        return string.Concat(
            places.SelectMany(all => all).Where(place => !place.IsEmpty).Select(place => $"Work in {place.Name}. "));
    }

    // Inspects the places in the order in which work passes through them.
    private static async IAsyncEnumerable<(string Name, bool IsEmpty)> InspectAsync(IServiceProvider service)
    {
        if (service.GetService<Broker>() is not { } broker)
        {
            yield break;
        }

        var retries = service.GetRequiredService<FailureQueues>().Delays.Select(delay => delay.Name);
        var consumed = service.GetRequiredService<ConsumerQueues>().Names;
        foreach (var queue in consumed is [] ? [] : retries.Concat(consumed))
        {
            var isDelivered = await broker.ReadQueueAsync(queue, default) is null or { Messages: 0, IsUnknown: false };
            yield return (queue, isDelivered && service.GetRequiredService<InFlightMessages>().Count(queue) == 0);
        }

        foreach (var table in service.GetServices<TableQueue>())
        {
            yield return (table.Name, await table.CountAsync(default) == 0);
        }

        yield return ("visitors' lists", service.GetService<ListUpdater>() is null or { IsIdle: true });
        yield return ("served responses", service.GetService<ResponsePublisher>() is null or { IsIdle: true });
        yield return ("an outbox", (await service.GetRequiredService<Outbox>().ReadBacklogAsync(default)).Rows == 0);
        if (service.GetService<EventLogStore>() is { } alerts)
        {
            yield return ("the alert relay", await alerts.ListUnpublishedAsync(1, default) is []);
        }
    }
}
