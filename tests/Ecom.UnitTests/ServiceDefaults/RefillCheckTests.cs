using Ecom.ServiceDefaults.Online;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.ServiceDefaults;

public sealed class RefillCheckTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly RefillCheck _check;

    public RefillCheckTests() => _check = new RefillCheck(_clock);

    [Fact]
    public async Task The_time_left_follows_from_the_pace_since_the_last_start()
    {
        _check.Report(3_000, 4_000);
        _clock.Advance(TimeSpan.FromSeconds(1));
        _check.Report(500, 4_000);
        _clock.Advance(TimeSpan.FromSeconds(10));
        _check.Advance(500);

        Assert.Equal("Refilling Redis: 1,000 of 4,000 customers, about 60 s left.", await ReadAsync());
    }

    [Fact]
    public async Task Ordinary_work_after_a_refill_is_not_shown()
    {
        _check.Report(0, 4_000);
        _check.End();
        _check.Advance(500);

        Assert.Null(await ReadAsync());
    }

    [Fact]
    public async Task A_replica_that_stopped_working_on_it_stops_showing_it()
    {
        _check.Report(500, 4_000);
        _clock.Advance(TimeSpan.FromSeconds(61));

        Assert.Null(await ReadAsync());
    }

    private async Task<string?> ReadAsync() => (await _check.CheckHealthAsync(new HealthCheckContext())).Description;
}
