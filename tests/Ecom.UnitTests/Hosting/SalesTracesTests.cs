using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Ecom.Testing;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Hosting;

[Collection(nameof(TracedService))]
public sealed class SalesTracesTests
{
    [Theory]
    [InlineData(null, false, 5)]
    [InlineData(0.0, false, 0)]
    [InlineData(null, true, 0)]
    public async Task Five_sales_a_second_are_traced_unless_a_ratio_or_the_caller_decides(
        double? ratio, bool hasCaller, int expected)
    {
        await using var app = await TracedService.StartAsync();
        using var exported = new ExportedSpans(app.Services);
        using var source = new ActivitySource("Ecom.Sales");
        var options = Options.Create(new TelemetryOptions { SampleRatio = ratio });
        var traces = new SalesTraces(options, new FakeTimeProvider());

        for (var sale = 0; sale < 8; sale++)
        {
            var caller = hasCaller
                ? new ActivityContext(ActivityTraceId.CreateRandom(), ActivitySpanId.CreateRandom(), 0, isRemote: true)
                : default;
            using var request = source.StartActivity("request", ActivityKind.Server, caller)!;
            var traceParent = traces.Keep();
            source.StartActivity("write")?.Dispose();
            request.Stop();

            Assert.Equal(sale < expected ? $"00-{request.TraceId}-{request.SpanId}-01" : null, traceParent);
            Assert.Equal(sale < expected ? 2 : 0, exported.Find(request.TraceId).Length);
        }
    }
}
