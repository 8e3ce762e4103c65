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
    public void A_request_each_second_leaves_ten_traces_at_first_and_then_ten_an_hour()
    {
        var kept = 0;
        for (var second = 0; second <= 2 * 3_600; second++)
        {
            kept += IsKept(ActivityKind.Server) ? 1 : 0;
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(30, kept);
    }

    [Fact]
    public void Polling_starts_no_trace_and_messages_do_not_use_up_those_of_jobs()
    {
        Assert.False(IsKept(ActivityKind.Client));
        Assert.Equal(10, Enumerable.Range(0, 100).Count(_ => IsKept(ActivityKind.Consumer)));
        Assert.True(IsKept(ActivityKind.Internal));
    }

    private bool IsKept(ActivityKind kind) => _sampler
        .ShouldSample(new SamplingParameters(default, ActivityTraceId.CreateRandom(), "work", kind))
        .Decision == SamplingDecision.RecordAndSample;
}
