using Ecom.Hosting.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ecom.Testing;

/// <summary>Runs a background job or refreshes a cache without waiting for its interval.</summary>
public static class JobCycle
{
    /// <summary>Completes, on each replica, a cycle of the job that begins after this call.</summary>
    public static Task RunAsync<TJob>(params ServiceHost[] replicas)
        where TJob : Job => Task.WhenAll(replicas.Select(
            replica => RunAsync(replica.Services.GetServices<IHostedService>().OfType<TJob>().Single())));

    /// <summary>Completes a cycle of the job that begins after this call.</summary>
    public static Task RunAsync(Job job)
    {
        var begun = job.BegunCycles;
        job.Wake();
        return Eventually.BeTrueAsync(() => job.Cycles > begun, $"{job.GetType().Name} has not finished a cycle.");
    }
}
