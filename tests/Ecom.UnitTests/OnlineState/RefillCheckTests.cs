using Ecom.OnlineState;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.OnlineState;

public sealed class RefillCheckTests
{
    [Fact]
    public async Task The_time_left_follows_from_the_rate_since_the_last_start()
    {
        var clock = new FakeTimeProvider();
        var check = new RefillCheck("profiles", clock);
        foreach (var done in new[] { 3_000, 500, 1_000 })
        {
            clock.Advance(TimeSpan.FromSeconds(5));
            check.Report(done, 4_000);
        }

        var result = await check.CheckHealthAsync(new HealthCheckContext());

        Assert.Equal("Refilling Redis: 1,000 of 4,000 profiles, about 30 s left.", result.Description);
    }
}
