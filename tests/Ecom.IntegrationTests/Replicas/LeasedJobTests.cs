using System.Collections.Concurrent;
using Ecom.Hosting;
using Ecom.Profiling;
using Ecom.Profiling.Refresh;
using Ecom.Storage.Jobs;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Ecom.IntegrationTests.Replicas;

/// <summary>A leased job runs on one replica, and moves when that one stops.</summary>
public sealed class LeasedJobTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_job_runs_on_one_replica_and_moves_when_it_stops()
    {
        var log = new JobLog();
        var configuration = await ConfigureAsync();
        var hosts = new List<ServiceHost> { await StartAsync(), await StartAsync() };
        await Eventually.BeTrueAsync(() => Task.FromResult(!log.Owners.IsEmpty));
        var owner = log.Owners.First();
        var holder = hosts.Single(host => host.Services.GetRequiredService<ServiceIdentity>().Instance == owner);
        await JobCycle.RunAsync<LongJob>(hosts.Single(host => host != holder));
        Assert.Single(log.Owners);

        await holder.DisposeAsync();

        await Eventually.BeTrueAsync(() => Task.FromResult(log.Owners.Distinct().Count() == 2));
        Assert.Equal(1, log.MaxConcurrent);
        await hosts.Single(host => host != holder).DisposeAsync();

        Task<ServiceHost> StartAsync() => ServiceHost.StartAsync(
            builder =>
            {
                builder.AddProfiling();
                builder.Services.AddSingleton(log);
                builder.Services.AddHostedService<LongJob>();
            },
            app => app.MapProfiling(),
            configuration);
    }

    [Fact]
    public async Task A_triggered_job_runs_once_without_waiting_for_its_interval()
    {
        await using var host = await ServiceHost.StartAsync(
            builder =>
            {
                builder.AddProfiling();
                builder.Services.AddHosted<WakingJob>();
            },
            app => app.MapProfiling(),
            await ConfigureAsync());
        var job = host.Services.GetRequiredService<WakingJob>();

        await Eventually.BeTrueAsync(() => Task.FromResult(job.Runs >= 3));

        // A job with a short interval shows when a further cycle would have come.
        await JobCycle.RunAsync<ProfileJob>(host);

        Assert.Equal(3, job.Runs);
    }

    private async Task<Dictionary<string, string?>> ConfigureAsync() => new()
    {
        ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("profiling")).ConnectionString,
        ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
        ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
        ["Services:Training"] = AbsentService.Address,
    };

    /// <summary>A job that is triggered during its first two runs.</summary>
    private sealed class WakingJob(Leases leases, ILogger<WakingJob> logger)
        : LeasedJob("waking", TimeSpan.FromDays(1), leases, logger)
    {
        public int Runs { get; private set; }

        protected override Task RunAsync(CancellationToken cancellation)
        {
            if (++Runs < 3)
            {
                Wake();
            }

            return Task.CompletedTask;
        }
    }

    /// <summary>Records which replicas ran the job, and how many ran it concurrently.</summary>
    private sealed class JobLog
    {
        private int _running;
        private int _max;

        public ConcurrentQueue<string> Owners { get; } = [];

        public int MaxConcurrent => Volatile.Read(ref _max);

        public void Begin(string owner)
        {
            Owners.Enqueue(owner);
            var running = Interlocked.Increment(ref _running);
            Interlocked.Exchange(ref _max, Math.Max(running, _max));
        }

        public void End() => Interlocked.Decrement(ref _running);
    }

    /// <summary>Works until it is stopped.</summary>
    private sealed class LongJob(JobLog log, ServiceIdentity identity, Leases leases, ILogger<LongJob> logger)
        : LeasedJob("long", TimeSpan.FromMilliseconds(200), leases, logger)
    {
        protected override async Task RunAsync(CancellationToken cancellation)
        {
            log.Begin(identity.Instance);
            try
            {
                await Task.Delay(Timeout.Infinite, cancellation);
            }
            finally
            {
                log.End();
            }
        }
    }
}
