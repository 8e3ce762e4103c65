using Ecom.Hosting.Jobs;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ecom.Testing;

/// <summary>Runs a background job or refreshes a cache without waiting for its interval.</summary>
public static class JobCycle
{
    /// <summary>Completes, on each replica, a cycle of the job that begins after this call.</summary>
    /// <typeparam name="TJob">A <see cref="LeasedJob"/> or a <see cref="PollingCache"/>.</typeparam>
    public static Task RunAsync<TJob>(params ServiceHost[] replicas)
        where TJob : BackgroundService => Task.WhenAll(replicas.Select(
            replica => RunAsync(replica.Services.GetServices<IHostedService>().OfType<TJob>().Single())));

    /// <summary>Completes a cycle of the job that begins after this call.</summary>
    public static async Task RunAsync(BackgroundService job)
    {
        // The first cycle to complete may already have started.
        for (var cycle = 0; cycle < 2; cycle++)
        {
            var before = Count();
            (job as LeasedJob)?.Wake();
            (job as PollingCache)?.Wake();
            await Eventually.BeTrueAsync(() => Count() > before, $"{job.GetType().Name} has not finished a cycle.");
        }

        long Count() => job is LeasedJob leased ? leased.Cycles : ((PollingCache)job).Cycles;
    }
}
