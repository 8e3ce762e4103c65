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
    public static Task RunAsync(BackgroundService job)
    {
        var begun = Count().Begun;
        (job as LeasedJob)?.Wake();
        (job as PollingCache)?.Wake();
        return Eventually.BeTrueAsync(() => Count().Ended > begun, $"{job.GetType().Name} has not finished a cycle.");

        (long Begun, long Ended) Count() => job switch
        {
            LeasedJob leased => (leased.BegunCycles, leased.Cycles),
            PollingCache cache => (cache.BegunCycles, cache.Cycles),
            _ => throw new ArgumentException($"{job.GetType().Name} has no cycles.", nameof(job)),
        };
    }
}
