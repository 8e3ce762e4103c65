using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Ecom.IntegrationTests.Storage;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Replicas;

/// <summary>A replica becomes idle only while it is alone and has no work, and it still keeps its leases.</summary>
public sealed class IdleReplicaTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private string _address = null!;
    private ServiceHost _service = null!;

    private JobWaker Jobs => _service.Services.GetRequiredService<JobWaker>();

    private Leases Leases => _service.Services.GetRequiredService<Leases>();

    public async Task InitializeAsync()
    {
        var database = await backends.CreateEmptyDatabaseAsync(FollowingService.Name);
        _address = await backends.StartOwnPgBouncerAsync(database);
        _service = await StartAsync();
        Jobs.IdleAfter = TimeSpan.FromSeconds(2);
    }

    public async Task DisposeAsync() => await _service.DisposeAsync();

    [Fact]
    public async Task A_request_ends_the_sleep_and_a_probe_does_not()
    {
        using var http = new HttpClient { BaseAddress = _service.Address };

        await Eventually.BeTrueAsync(async () => await IsIdleAfterAsync("/health/ready"));
        await Eventually.BeTrueAsync(async () => !await IsIdleAfterAsync("/openapi/v1.json"));

        async Task<bool> IsIdleAfterAsync(string path)
        {
            using var response = await http.GetAsync(new Uri(path, UriKind.Relative));
            return Jobs.IsIdle;
        }
    }

    [Fact]
    public async Task An_idle_replica_renews_its_leases()
    {
        var database = _service.Services.GetRequiredService<NpgsqlDataSource>();

        // A machine that stalls may lose the lease, so the test can try again.
        await Eventually.BeTrueAsync(async () =>
        {
            await Eventually.BeTrueAsync(() => Leases.AreRenewedByWatch);
            await using var lease = await Leases.TryAcquireAsync("job", LeasedJob.LeaseDuration, default);
            var first = await ReadExpiryAsync();
            await Eventually.BeTrueAsync(async () => !lease!.IsHeld || await ReadExpiryAsync() > first);
            return lease!.IsHeld;
        });

        Task<DateTime> ReadExpiryAsync() =>
            database.ExecuteScalarAsync<DateTime>("select expires_at from leases where name = 'job'", null, default);
    }

    [Fact]
    public async Task A_second_replica_keeps_the_first_awake_until_it_stops()
    {
        var job = _service.Services.GetRequiredService<FrequentJob>();
        await Eventually.BeTrueAsync(() => Leases.AreRenewedByWatch);

        await using (await StartAsync())
        {
            // These take longer than the replica needs to fall asleep again.
            var cycles = job.Cycles + 50;
            await Eventually.BeTrueAsync(() => job.Cycles > cycles);
        }

        await Eventually.BeTrueAsync(() => Leases.AreRenewedByWatch);
    }

    private Task<ServiceHost> StartAsync() => ServiceHost.StartAsync(
        builder => builder.AddServiceDefaults(FollowingService.Name).AddPostgres(typeof(ServiceHost).Assembly)
            .Services.AddHosted<FrequentJob>(),
        app => app.MapServiceDefaults(),
        new Dictionary<string, string?> { ["ConnectionStrings:Postgres"] = _address });

    private sealed class FrequentJob() : Job(TimeSpan.FromMilliseconds(100))
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (await WaitAsync(stoppingToken))
            {
            }
        }
    }
}
