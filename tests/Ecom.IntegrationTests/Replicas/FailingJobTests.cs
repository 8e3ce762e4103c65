using Ecom.Hosting;
using Ecom.Hosting.Health;
using Ecom.Storage.Jobs;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Replicas;

public sealed class FailingJobTests(Backends backends) : IClassFixture<Backends>
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failing_daily_job_is_reported_and_retried_until_it_succeeds(bool hangs)
    {
        await using var database = NpgsqlDataSource.Create(
            (await backends.CreateDatabaseAsync("training")).ConnectionString);
        var leases = new Leases(database, new ServiceIdentity("training"));
        using var job = new Daily("daily", leases, hangs) { RetryAfter = TimeSpan.FromMilliseconds(100) };

        await job.StartAsync(default);
        var failing = await Eventually.ReadAsync(CheckAsync, health => health.Status == HealthStatus.Degraded);
        job.Fails = false;
        await Eventually.BeTrueAsync(() => Task.FromResult(job.Successes > 0));
        await Eventually.ReadAsync(CheckAsync, health => health.Status == HealthStatus.Healthy);

        // A control job that keeps failing shows when further retries would have happened.
        using var control = new Daily("control", leases, hangs: false) { RetryAfter = job.RetryAfter };
        await control.StartAsync(default);
        await Eventually.BeTrueAsync(() => control.Cycles > 3);
        await control.StopAsync(default);
        await job.StopAsync(default);

        Assert.Equal("Job daily failed. The service's log says why.", failing.Description);
        Assert.Equal(1, job.Successes);

        Task<HealthCheckResult> CheckAsync() => new JobCheck([job]).CheckHealthAsync(new HealthCheckContext());
    }

    private sealed class Daily(string name, Leases leases, bool hangs)
        : LeasedJob(name, TimeSpan.FromDays(1), leases, NullLogger.Instance)
    {
        public bool Fails { get; set; } = true;

        public int Successes { get; private set; }

        protected override Task RunAsync(CancellationToken cancellation)
        {
            Successes += Fails ? throw new IOException("ann@example.com") : 1;
            return hangs ? Task.Delay(Timeout.Infinite, cancellation) : Task.CompletedTask;
        }
    }
}
