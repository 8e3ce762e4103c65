using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Hosting;

[Collection(nameof(TracedService))]
public sealed class LateSpansTests
{
    private const string Slow = "00:00:00.050";
    private static readonly ActivitySource _source = new("Ecom.Tests");

    [Theory]
    [InlineData("throws", 500, "System.InvalidOperationException")]
    [InlineData("503", 503, "503")]
    [InlineData("breaks-off", 200, "_OTHER")]
    public async Task A_request_that_fails_leaves_one_span_without_personal_data(string how, int status, string error)
    {
        var span = Assert.Single(await RequestAsync($"/customers/ann/{how}?mail=ann"));

        Assert.Equal(("GET /customers/{id}/{how}", ActivityStatusCode.Error), (span.DisplayName, span.Status));
        Assert.Equal(status, span.GetTagItem("http.response.status_code"));
        Assert.Equal(error, span.GetTagItem("error.type"));
        Assert.DoesNotContain(span.TagObjects, tag => $"{tag.Value}".Contains("ann", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_slow_request_leaves_one_span_with_its_real_times()
    {
        var before = TimeProvider.System.GetUtcNow().UtcDateTime;

        var span = Assert.Single(await RequestAsync("/customers/ann/waits?type=application/json", Slow));

        Assert.Equal(("slow", ActivityStatusCode.Unset), (span.GetTagItem("ecom.kept"), span.Status));
        Assert.InRange(span.Duration, TimeSpan.FromMilliseconds(90), TimeProvider.System.GetUtcNow() - before);
        Assert.InRange(span.StartTimeUtc, before, TimeProvider.System.GetUtcNow().UtcDateTime - span.Duration);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_a_slow_request_the_next_ones_of_its_route_show_their_steps_up_to_a_limit(bool hasCaller)
    {
        var traces = new List<ActivityTraceId>();
        await using var app = await TracedService.StartAsync(Map, "00:30:00");
        using var exported = new ExportedSpans(app.Services);
        using var client = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });

        await SendAsync("/report?hours=1");
        await SendAsync("/other?hours=0");
        for (var count = 0; count < 50; count++)
        {
            await SendAsync($"/report?hours={(count < 6 ? 0 : 1)}");
        }

        await app.StopAsync();
        var counts = traces.ConvertAll(trace => exported.Find(trace).Length);
        Assert.Equal([1, 0, 2, 2, 2, 2, 2, 0, 1, 2], counts.Take(10));
        Assert.Equal(["query", "GET /report"], exported.Find(traces[2]).Select(span => span.DisplayName));
        Assert.Equal(30, counts.Count(spans => spans == 2));

        void Map(WebApplication service)
        {
            service.MapGet("/report", Handle);
            service.MapGet("/other", Handle);
        }

        void Handle(int hours)
        {
            var request = Activity.Current!;
            traces.Add(request.SetStartTime(request.StartTimeUtc.AddHours(-hours)).TraceId);
            _source.StartActivity("query")?.Dispose();
        }

        // One connection carries all requests, so each has ended before the next begins.
        async Task SendAsync(string path)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, app.Urls.First() + path);
            if (hasCaller)
            {
                var parent = ExportedSpans.CreateParent(ActivityTraceId.CreateRandom(), sampled: false);
                request.Headers.Add("traceparent", parent);
            }

            using var response = await client.SendAsync(request);
        }
    }

    [Theory]
    [InlineData("/customers/ann/200", "01:00:00")]
    [InlineData("/customers/ann/404", "01:00:00")]
    [InlineData("/health/ann/503", Slow)]
    [InlineData("/customers/ann/waits?type=text/event-stream", Slow)]
    [InlineData("/customers/ann/waits?type=application/x-ndjson", Slow)]
    [InlineData("/customers/ann/waits?type=text/csv;charset=utf-8", Slow)]
    [InlineData("/customers/ann/waits?type=application/octet-stream", Slow)]
    public async Task Quick_requests_probes_streams_and_downloads_leave_none(string path, string slow) =>
        Assert.Empty(await RequestAsync(path, slow));

    [Theory]
    [InlineData("succeeds", "01:00:00", null)]
    [InlineData("is cancelled", "01:00:00", null)]
    [InlineData("throws", "01:00:00", "failed")]
    [InlineData("times out", "01:00:00", "failed")]
    [InlineData("waits", Slow, "slow")]
    public async Task A_job_leaves_its_span_if_it_fails_or_is_slow(string how, string slow, string? kept)
    {
        await using var app = await TracedService.StartAsync(slow: slow);
        using var exported = new ExportedSpans(app.Services);
        var span = _source.StartActivity("job")!;
        span.SetStartTime(span.StartTimeUtc.AddSeconds(-1));
        Assert.False(span.Recorded);

        await span.WatchAsync(how switch
        {
            "is cancelled" => Task.FromCanceled(new CancellationToken(canceled: true)),
            "throws" => Task.FromException(new InvalidOperationException()),
            "times out" => Task.FromException(new TaskCanceledException("Late.", new TimeoutException())),
            _ => Task.CompletedTask,
        }).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        span.Dispose();

        Assert.Equal(kept, exported.Find(span.TraceId).SingleOrDefault()?.GetTagItem("ecom.kept"));
    }

    [Fact]
    public void An_outage_is_bounded_and_slow_ones_do_not_crowd_out_the_failed()
    {
        var clock = new FakeTimeProvider();
        using var late = new LateSpans(Options.Create(new TelemetryOptions()), clock);

        Assert.Equal([50, 50], new[] { Kept(failed: false), Kept(failed: true) });
        clock.Advance(TimeSpan.FromMilliseconds(500));
        Assert.Equal(25, Kept(failed: true));

        int Kept(bool failed) =>
            Enumerable.Range(0, 1_000).Count(_ => late.TryKeep(new Activity("work"), failed, TimeSpan.FromHours(1)));
    }

    [Fact]
    public void A_fast_success_allocates_nothing()
    {
        using var late = new LateSpans(Options.Create(new TelemetryOptions()), TimeProvider.System);
        using var server = new DiagnosticListener("server");
        using var requests = new LateRequests(server, late);
        using var span = new Activity("request").Start();
        var context = new DefaultHttpContext { Request = { Path = "/v1/batch" } };
        var members = new[] { span, span };
        var stop = KeyValuePair.Create<string, object?>("Microsoft.AspNetCore.Hosting.HttpRequestIn.Stop", context);

        Assert.Equal(0, MeasureBytes(() => requests.OnNext(stop)));
        Assert.Equal(0, MeasureBytes(() => GroupSpan.Start(members, member => member)));

        static long MeasureBytes(Action work)
        {
            work();
            var before = GC.GetAllocatedBytesForCurrentThread();
            work();
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    // Returns the spans exported under the trace id that the request's log lines would carry.
    private static async Task<Activity[]> RequestAsync(string path, string slow = "01:00:00")
    {
        ActivityTraceId? logged = null;
        await using var app = await TracedService.StartAsync(Map, slow);
        using var exported = new ExportedSpans(app.Services);
        using var client = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });
        await Record.ExceptionAsync(() => client.GetStringAsync(app.Urls.First() + path));

        // A request ends only after its response is sent.
        await app.StopAsync();
        return exported.Find(Assert.NotNull(logged));

        void Map(WebApplication service)
        {
            service.MapGet("/customers/{id}/{how}", HandleAsync);
            service.MapGet("/health/{id}/{how}", HandleAsync);
        }

        Task HandleAsync(string how, string? type, HttpResponse response)
        {
            logged = Activity.Current is { Recorded: false } current ? current.TraceId : null;
            return RespondAsync(how, type, response);
        }
    }

    private static async Task RespondAsync(string how, string? type, HttpResponse response)
    {
        response.ContentType = type;
        response.StatusCode = int.TryParse(how, out var status) ? status : 200;
        await (how switch
        {
            "waits" => Task.Delay(100, response.HttpContext.RequestAborted),
            "breaks-off" => response.WriteAsync("["),
            _ => Task.CompletedTask,
        });
        if (how is "throws" or "breaks-off")
        {
            throw new InvalidOperationException("No ann.");
        }
    }
}
