using System.Collections.Concurrent;
using System.Diagnostics;
using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Jobs;
using Ecom.Testing;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Npgsql;

namespace Ecom.UnitTests.Hosting;

public sealed class OutageTests : ILogger
{
    private readonly ConcurrentQueue<string> _lines = [];

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_polling_cache_logs_its_failure_once_and_its_recovery_once()
    {
        using var cache = new Flaky(this, [false, true, true, true, false, false, true]);

        await cache.StartAsync(default);
        await cache.Done.Task;
        await cache.StopAsync(default);

        const string Failed = "Cannot read the rules, keeping the last known state: away";
        Assert.Equal([Failed, "Can read the rules again", Failed], _lines);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_polling_cache_whose_first_read_hangs_logs_it_and_lets_the_service_start()
    {
        using var cache = new Flaky(this, []);

        await cache.StartAsync(default).WaitAsync(TimeSpan.FromMinutes(1));
        await cache.StopAsync(default);

        Assert.Equal(["Still reading the rules: the service starts without waiting"], _lines);
    }

    [Fact]
    public async Task A_job_whose_database_is_unavailable_logs_it_once_and_leaves_a_failed_span()
    {
        var ended = new TaskCompletionSource<Activity>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "Ecom.Jobs",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = span => ended.TrySetResult(span),
        };
        ActivitySource.AddActivityListener(listener);
        await using var unavailable = NpgsqlDataSource.Create(
            $"Host=127.0.0.1;Port={new Uri(AbsentService.Address).Port}");
        using var job = new Idle(new Leases(unavailable, new ServiceIdentity("trial")), this);

        await job.StartAsync(default);
        var failure = await ended.Task.WaitAsync(TimeSpan.FromSeconds(30));
        await Eventually.BeTrueAsync(() => job.Cycles >= 3);
        await job.StopAsync(default);

        Assert.Equal((ActivityStatusCode.Error, "idle"), (failure.Status, failure.GetTagItem("ecom.job.name")));
        Assert.Equal(["Job idle failed, trying again"], _lines);
    }

    [Fact]
    public void Each_kind_of_failure_is_logged_once_in_ten_minutes()
    {
        var clock = new FakeTimeProvider();
        var outage = new Outage(clock);
        Exception[] failures = [new IOException(), new TimeoutException(), new IOException(), new TimeoutException()];

        Assert.Equal([true, true, false, false], failures.Select(outage.ShouldLog));
        clock.Advance(TimeSpan.FromMinutes(9));
        Assert.Equal([false, false, false, false], failures.Select(outage.ShouldLog));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal([true, true, false, false], failures.Select(outage.ShouldLog));
    }

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => true;

    void ILogger.Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter) => _lines.Enqueue(formatter(state, exception));

    private sealed class Idle(Leases leases, ILogger logger)
        : LeasedJob("idle", TimeSpan.FromMilliseconds(1), leases, logger)
    {
        protected override Task RunAsync(CancellationToken cancellation) => Task.CompletedTask;
    }

    private sealed class Flaky(ILogger logger, bool[] fails)
        : PollingCache("the rules", TimeSpan.FromMilliseconds(1), logger)
    {
        private int _reads;

        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override async Task RefreshAsync(CancellationToken cancellation)
        {
            if (_reads == fails.Length)
            {
                Done.SetResult();
                await Task.Delay(Timeout.Infinite, cancellation);
            }

            if (fails[_reads++])
            {
                throw new IOException("away");
            }
        }
    }
}
