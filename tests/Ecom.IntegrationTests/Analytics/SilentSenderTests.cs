using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Testing;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

public sealed class SilentSenderTests(AnalyticsFixture analytics, IngestionFixture ingestion)
    : AnalyticsTest(analytics), IClassFixture<IngestionFixture>
{
    private const string Senders = "/v1/data-health/senders";

    [Fact]
    public async Task Past_outages_are_named_but_nights_weekends_and_imports_are_not()
    {
        var clock = new SetClock(November(2, 0));
        var (service, database) = await ingestion.StartAtAsync(clock);
        await using var running = service;
        await using var connections = database;

        await SendDaysAsync(2, 9);
        Assert.Empty(await ReadAsync(10));

        await SendDaysAsync(10, 19);
        var first = "The sender client-ingest sent no events between 10 Nov 2026 and 13 Nov 2026.";
        Assert.Equal(["The sender client-ingest has sent no events since 17 Nov 2026.", first], await ReadAsync(20));

        await SendDaysAsync(20, 29);
        Assert.Equal(
            ["The sender client-ingest sent no events between 17 Nov 2026 and 20 Nov 2026.", first],
            await ReadAsync(30, "from=2026-11-16&to=2026-11-22"));
        Assert.Equal([first], await ReadAsync(30, "from=2026-11-12&to=2026-11-12"));
        Assert.Empty(await ReadAsync(30, "from=2026-11-21&to=2026-11-23"));

        async Task SendDaysAsync(int from, int to)
        {
            foreach (var time in Enumerable.Range(from, to - from + 1)
                .SelectMany(day => new[] { November(day, 9), November(day, 17) }))
            {
                clock.Now = time;
                await SendIfAsync(time.Day is not (11 or 12 or 18 or 19), Scopes.Ingest);
                await SendIfAsync(time.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday), Scopes.Collect);
                await SendIfAsync(time.Day is 3 or 12, Scopes.Admin);
            }
        }

        async Task SendIfAsync(bool isActive, string scope)
        {
            if (isActive)
            {
                var reply = await IngestionFixture.SendAsync(service, "/v1/page", """{"anonymousId":"b"}""", scope);
                Assert.InRange(reply.Status, 200, 202);
            }
        }

        async Task<List<string>> ReadAsync(int day, string query = "")
        {
            Analytics.Clock.Now = clock.Now = November(day, 8);
            var senders = await IngestionFixture.GetAsync(service, Senders, Scopes.Read);
            Assert.Equal(3, senders.GetArrayLength());
            Analytics.Responses[Senders] = _ => Results.Json(senders);
            var report = await Analytics.GetAsync($"/v1/changes?{query}");
            return [.. report.GetProperty("events").EnumerateArray().Select(one => $"{one.GetProperty("text")}")];
        }
    }

    private static DateTimeOffset November(int day, int hour) => new(2026, 11, day, hour, 0, 0, TimeSpan.Zero);
}
