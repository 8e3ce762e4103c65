using System.Diagnostics.Metrics;
using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;

namespace Ecom.UnitTests.Hosting;

[Collection(nameof(TracedService))]
public sealed class SeriesLimitTests
{
    [Theory]
    [InlineData("Ecom.Trial", 500)]
    [InlineData("MassTransit", 201)]
    public async Task Libraries_have_room_for_fewer_series_and_nothing_goes_uncounted(string name, int series)
    {
        await using var app = await TracedService.StartAsync(app => app.MapPrometheusScrapingEndpoint("/metrics"));
        using var meter = new Meter(name);
        var counter = meter.CreateCounter<long>("trial");
        for (var number = 0; number < 500; number++)
        {
            counter.Add(1, new KeyValuePair<string, object?>("number", number));
        }

        using var client = new HttpClient();
        var page = await client.GetStringAsync($"{app.Urls.First()}/metrics");

        var counts = Regex.Matches(page, "^trial_total{.*} ([0-9]+)", RegexOptions.Multiline)
            .Select(line => int.Parse(line.Groups[1].Value, CultureInfo.InvariantCulture)).ToArray();
        Assert.Equal((series, 500), (counts.Length, counts.Sum()));
    }
}
