using Ecom.Console;
using Ecom.Console.Traces;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Console;

/// <summary>
/// The cost of the trace queries depends on the size of the result, not on the number of stored spans.
/// </summary>
public sealed class ConsolePlanTests(Backends backends)
    : PlanTests(backends, "console", builder => builder.AddConsole())
{
    // A fixed time: early in a day there would be so few spans that a full scan is the cheapest plan.
    private static readonly DateTimeOffset Newest = new(2026, 3, 12, 22, 0, 0, TimeSpan.Zero);

    // Traces of five spans, spread over two days; one in a hundred is of an order, one in ten links to the one before.
    protected override string Fill => $$"""
        select ensure_span_day(date '{{Newest:yyyy-MM-dd}}' - back) from generate_series(0, 2) back;
        insert into spans (trace_id, span_id, parent_id, service, scope, name, kind, started_at, duration_us, status,
            attributes, links, refs)
        select 't' || i / 5, 's' || i, case when i % 5 > 0 then 's' || i / 5 * 5 end, 'ecom-' || i % 2, 'scope', 'name',
               0, timestamptz '{{Newest:O}}' - make_interval(secs => i * 160000.0 / {{Many}}), 100, 0, '{}',
               case when i % 50 = 0 then jsonb_build_array(
                   jsonb_build_object('traceId', 't' || i / 5 + 1, 'spanId', 's' || i + 5)) end,
               case when i % 500 = 0 then array[
                   'order:o' || i % {{Many / 4}}, 'customer:c' || i % {{Many / 4}}] end
        from generate_series(0, {{Many}} - 1) i;
        insert into logs (trace_id, span_id, service, severity, logged_at, body, attributes)
        select trace_id, span_id, service, 13, started_at, 'slow', '{}' from spans;
        """;

    [Fact]
    public async Task Listing_traces_reads_only_the_requested_page()
    {
        TraceQuery[] queries =
        [
            new() { Limit = Page },
            new() { Limit = Page, Service = "ecom-1" },
            new() { Limit = Page, Service = "absent" },
            new() { Limit = Page, OrderId = "o500" },
            new() { Limit = Page, Id = "o500" },
            new() { Limit = Page, Failed = true },
            new() { Limit = Page, MinDurationUs = 500_000 },
            new() { Limit = Page, CustomerId = "c500", Service = "ecom-0" },
            new() { Limit = Page, From = Newest.AddHours(-30), To = Newest.AddHours(-20) },
        ];
        foreach (var query in queries)
        {
            await AssertCheapAsync<TraceReader>(traces => traces.SearchAsync(query, default), query.ToString());
        }

        await AssertCheapAsync<TraceReader>(traces => traces.ServicesAsync(default));
    }

    [Fact]
    public async Task Reading_one_trace_does_not_scan_other_traces()
    {
        await AssertCheapAsync<TraceReader>(traces => traces.SpansAsync("t10", default));
        await AssertCheapAsync<TraceReader>(traces => traces.LinkedAsync("t10", default));
        await AssertCheapAsync<TraceReader>(traces => traces.LogsAsync("t10", default));
    }
}
