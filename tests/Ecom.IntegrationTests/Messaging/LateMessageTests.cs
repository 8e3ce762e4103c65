using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>Messages that were not sampled are seen in traces when they fail or are slow.</summary>
public sealed class LateMessageTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_failed_and_a_slow_message_leave_one_span_each_and_a_quick_one_none()
    {
        await using var service = await TrialService.StartAsync(backends, null, "01:00:00");
        using var exported = new ExportedSpans(service.Services);
        var slow = new TelemetryOptions().SlowWork;
        service.Script.Before = (order, cancellation) => order.OrderId switch
        {
            "failed" => throw new UnusableMessageException("No currency."),
            "slow" => Task.Delay(slow + TimeSpan.FromMilliseconds(100), cancellation),
            _ => Task.CompletedTask,
        };

        var (quick, failed, late) = (await SendAsync("quick"), await SendAsync("failed"), await SendAsync("slow"));

        var failure = Assert.Single(await Eventually.ReadAsync(() => SpansAsync(failed), spans => spans.Length > 0));
        Assert.Equal(ActivityStatusCode.Error, failure.Status);
        Assert.Equal(typeof(UnusableMessageException).FullName, failure.GetTagItem("error.type"));
        var waited = Assert.Single(await Eventually.ReadAsync(() => SpansAsync(late), spans => spans.Length > 0));
        Assert.Equal(("slow", true), (waited.GetTagItem("ecom.kept"), waited.Duration >= slow));
        Assert.Equal(TrialService.Queue, waited.GetTagItem("messaging.destination.name"));

        // Unless the machine stalled.
        Assert.DoesNotContain(await SpansAsync(quick), span => span.Duration < slow);

        async Task<ActivityTraceId> SendAsync(string order)
        {
            var trace = ActivityTraceId.CreateRandom();
            await service.PublishAsync(order, traceParent: ExportedSpans.CreateParent(trace, sampled: false));
            return trace;
        }

        Task<Activity[]> SpansAsync(ActivityTraceId trace) => Task.FromResult<Activity[]>(
            [.. exported.Find(trace).Where(span => span.DisplayName == $"{TrialService.Queue} receive")]);
    }
}
