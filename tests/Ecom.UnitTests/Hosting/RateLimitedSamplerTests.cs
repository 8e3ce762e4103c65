using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Microsoft.Extensions.Time.Testing;
using OpenTelemetry.Trace;

namespace Ecom.UnitTests.Hosting;

public sealed class RateLimitedSamplerTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly RateLimitedSampler _sampler;

    public RateLimitedSamplerTests() => _sampler = new RateLimitedSampler(_clock);

    [Fact]
    public void A_quiet_service_keeps_every_trace()
    {
        for (var request = 0; request < 100; request++)
        {
            Assert.True(IsKept(ActivityKind.Server));
            _clock.Advance(TimeSpan.FromMilliseconds(200));
        }
    }

    [Fact]
    public void A_busy_service_keeps_a_few_a_second()
    {
        var kept = 0;
        for (var millisecond = 0; millisecond < 10_000; millisecond++)
        {
            kept += IsKept(ActivityKind.Server) ? 1 : 0;
            _clock.Advance(TimeSpan.FromMilliseconds(1));
        }

        Assert.InRange(kept, 10 * RateLimitedSampler.MaxPerSecond, 11 * RateLimitedSampler.MaxPerSecond);
    }

    [Fact]
    public void Polling_starts_no_trace_and_uses_no_budget()
    {
        Assert.All(Enumerable.Range(0, 100), _ => Assert.False(IsKept(ActivityKind.Client)));
        Assert.All(Enumerable.Range(0, RateLimitedSampler.MaxPerSecond), _ => Assert.True(IsKept(ActivityKind.Internal)));
        Assert.False(IsKept(ActivityKind.Internal));
    }

    private bool IsKept(ActivityKind kind) => _sampler
        .ShouldSample(new SamplingParameters(default, ActivityTraceId.CreateRandom(), "work", kind))
        .Decision == SamplingDecision.RecordAndSample;
}
