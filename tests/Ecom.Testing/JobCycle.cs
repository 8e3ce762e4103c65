using Ecom.Hosting.Jobs;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ecom.Testing;

/// <summary>Lets a background job see the current state before a test asserts that it changed nothing.</summary>
public static class JobCycle
{
    /// <summary>Waits until the job has completed, on each replica, a cycle that began after this call.</summary>
    /// <typeparam name="TJob">A <see cref="LeasedJob"/> or a <see cref="PollingCache"/>.</typeparam>
    public static Task WaitAsync<TJob>(params ServiceHost[] replicas)
        where TJob : BackgroundService => Task.WhenAll(replicas.Select(
            replica => WaitAsync(replica.Services.GetServices<IHostedService>().OfType<TJob>().Single())));

    /// <summary>Waits until the job has completed a cycle that began after this call.</summary>
    public static Task WaitAsync(BackgroundService job)
    {
        // The next cycle to complete may already have started.
        var target = Count() + 2;
        return Eventually.BeTrueAsync(() => Count() >= target);

        long Count() => job is LeasedJob leased ? leased.Cycles : ((PollingCache)job).Cycles;
    }
}
