using System.Diagnostics;
using Ecom.Hosting;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Replicas;

/// <summary>Tests how leases are acquired, renewed, released and lost.</summary>
public sealed class LeaseTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private static readonly TimeSpan _often = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan _short = TimeSpan.FromSeconds(6);
    private NpgsqlDataSource _database = null!;
    private Leases _leases = null!;

    public async Task InitializeAsync()
    {
        _database = NpgsqlDataSource.Create((await backends.CreateDatabaseAsync("profiling")).ConnectionString);
        _leases = Replica();
    }

    public async Task DisposeAsync() => await _database.DisposeAsync();

    [Fact]
    public async Task A_frequent_job_keeps_its_lease_until_it_stops()
    {
        var versions = new HashSet<string?>();
        using var job = new Counting(_leases, _often, async () => versions.Add(await ReadAsync<string>("xmin::text")));

        await job.StartAsync(default);
        await job.RanAsync(20);
        await job.StopAsync(default);

        // Only renewals write the row, not every cycle.
        Assert.InRange(versions.Count, 1, 19);
        Assert.DoesNotContain(null, versions);
        Assert.Equal(0, await ReadAsync<long>("count(*)"));
    }

    [Theory]
    [InlineData(3_600, false)]
    [InlineData(14, true)]
    public async Task An_infrequent_or_failing_job_releases_its_lease(int seconds, bool fails)
    {
        using var job = new Counting(
            _leases,
            TimeSpan.FromSeconds(seconds),
            () => fails ? Task.FromException(new IOException("Away.")) : Task.CompletedTask);

        await job.StartAsync(default);
        await job.RanAsync(1);

        await Eventually.BeTrueAsync(async () => await ReadAsync<long>("count(*)") == 0);
        await job.StopAsync(default);
    }

    [Fact]
    public async Task A_job_whose_lease_is_lost_pauses_until_it_has_it_again()
    {
        using var job = new Counting(_leases, _often, () => Task.CompletedTask);
        await job.StartAsync(default);
        await job.RanAsync(1);

        await _database.ExecuteAsync("update leases set owner = 'other', expires_at = 'infinity'", null, default);
        await _leases.RenewAsync(LeasedJob.LeaseDuration);
        await JobCycle.RunAsync(job);
        var before = job.Runs;
        await JobCycle.RunAsync(job);

        Assert.Equal(before, job.Runs);
        Assert.Equal("other", await ReadAsync<string>("owner"));
        await _database.ExecuteAsync("update leases set expires_at = now()", null, default);
        await job.RanAsync(before + 5);
        await job.StopAsync(default);
    }

    [Fact]
    public async Task One_statement_renews_all_leases()
    {
        var duration = TimeSpan.FromHours(6);
        await using var first = await _leases.TryAcquireAsync("first", duration, default);
        await using var second = await _leases.TryAcquireAsync("second", duration, default);
        var earlier = Stopwatch.GetTimestamp() - (4 * 3_600 * Stopwatch.Frequency);
        first!.Extend(earlier);
        second!.Extend(earlier);
        await _leases.RenewAsync(duration);

        Assert.All([first, second], lease => Assert.True(lease.Remaining > TimeSpan.FromHours(4)));
        Assert.Equal(1, await ReadAsync<long>("count(distinct expires_at)"));
    }

    [Fact]
    public async Task A_lease_is_renewed_in_the_background()
    {
        await using var lease = await _leases.TryAcquireAsync("held", 3 * _short, default);
        var first = await ReadAsync<DateTime>("expires_at");

        await Eventually.ReadAsync(() => ReadAsync<DateTime>("expires_at"), expires => expires > first);
        Assert.Null(await Replica().TryAcquireAsync("held", _short, default));
    }

    [Fact]
    public async Task A_replica_that_waits_does_not_lock_the_row()
    {
        await using var held = await _leases.TryAcquireAsync("held", TimeSpan.FromMinutes(5), default);

        Assert.Null(await Replica().TryAcquireAsync("held", _short, default));
        Assert.Equal("0", await ReadAsync<string>("xmax::text"));
    }

    [Fact]
    public async Task A_lease_whose_renewal_hangs_is_lost_before_its_row_expires()
    {
        await using var lease = await _leases.TryAcquireAsync("stuck", _short, default);
        await using var connection = await _database.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        var rowLeft = await connection.ExecuteScalarAsync<TimeSpan>(
            "select expires_at - clock_timestamp() from leases for update", null, default);

        Assert.True(lease!.Remaining < rowLeft - (_short / 12));
        await Eventually.BeTrueAsync(() => Task.FromResult(lease.Lost.IsCancellationRequested));
        Assert.False(lease.IsHeld);
    }

    private Leases Replica() => new(_database, new ServiceIdentity("profiling"));

    private Task<T?> ReadAsync<T>(string value) =>
        _database.ExecuteScalarAsync<T>($"select {value} from leases", null, default);

    private sealed class Counting(Leases leases, TimeSpan interval, Func<Task> work)
        : LeasedJob("counting", interval, leases, NullLogger.Instance)
    {
        private int _runs;

        public int Runs => Volatile.Read(ref _runs);

        public Task RanAsync(int times) => Eventually.BeTrueAsync(() => Task.FromResult(Runs >= times));

        protected override Task RunAsync(CancellationToken cancellation)
        {
            Interlocked.Increment(ref _runs);
            return work();
        }
    }
}
