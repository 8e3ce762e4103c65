using Ecom.Hosting.Jobs;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ecom.UnitTests.Hosting;

/// <summary>In an idle process, a job runs only when it is told, when it is due, or after a failure.</summary>
public sealed class SleepingJobTests : IAsyncLifetime
{
    private readonly Counting _sleeping = new(TimeSpan.FromDays(1));
    private readonly Counting _due = new(TimeSpan.FromMilliseconds(5));
    private readonly Counting _failing = new(TimeSpan.FromDays(1), retryAfter: TimeSpan.MaxValue);
    private JobWaker _waker = null!;

    private Counting[] Jobs => [_sleeping, _due, _failing];

    public async Task InitializeAsync()
    {
        var services = new ServiceCollection();
        Array.ForEach(Jobs, job => services.AddSingleton<IHostedService>(job));
        _waker = new JobWaker(services.BuildServiceProvider()) { IdleAfter = TimeSpan.Zero };
        _waker.WakeAll();
        await Task.WhenAll(Jobs.Select(job => job.StartAsync(default)));
    }

    public Task DisposeAsync() => Task.WhenAll(Jobs.Select(job => job.StopAsync(default)));

    [Fact]
    public async Task A_job_sleeps_until_it_is_told()
    {
        await Eventually.BeTrueAsync(() => _due.Runs > 5 && _failing.Runs > 5);
        Assert.Equal(0, _sleeping.Runs);

        _sleeping.RunAgain();

        await Eventually.BeTrueAsync(() => _sleeping.Runs > 0);
    }

    [Fact]
    public async Task A_job_returns_to_its_interval_when_the_process_has_work()
    {
        await Eventually.BeTrueAsync(() => _due.Runs > 5);

        _waker.IdleAfter = TimeSpan.MaxValue;
        _waker.NotifyActive();

        await Eventually.BeTrueAsync(() => _sleeping.Runs > 5);
    }

    [Fact]
    public async Task No_signal_is_lost_while_work_is_reported()
    {
        var reporting = Task.Run(() => Parallel.For(0, 1_000_000, _ => _waker.NotifyWritten()));
        var signals = new HashSet<Task>();
        while (!reporting.IsCompleted)
        {
            signals.Add(_waker.Activation);
        }

        await reporting;
        _waker.NotifyWritten();

        Assert.All(signals, signal => Assert.True(signal.IsCompleted));
    }

    private sealed class Counting(TimeSpan idleInterval, TimeSpan? retryAfter = null)
        : Job(TimeSpan.FromMilliseconds(1))
    {
        public int Runs { get; private set; }

        protected override TimeSpan IdleInterval => idleInterval;

        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (await WaitAsync(retryAfter, stoppingToken))
            {
                Runs++;
            }
        }
    }
}
