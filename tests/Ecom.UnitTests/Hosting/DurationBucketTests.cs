using System.Diagnostics.Metrics;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;

namespace Ecom.UnitTests.Hosting;

[Collection(nameof(TracedService))]
public sealed class DurationBucketTests
{
    private static readonly double[] _seconds = [0.0008, 0.004, 0.02, 0.09, 0.4, 2, 9, 50, 240, 1_200, 3_000, 14_000];

    [Fact]
    public async Task Every_duration_histogram_resolves_values_from_a_millisecond_to_hours()
    {
        await using var app = await TracedService.StartAsync(app => app.MapPrometheusScrapingEndpoint("/metrics"));
        var durations = Histograms().Where(histogram => histogram.Unit == "s").ToArray();
        Array.ForEach(durations, duration => Array.ForEach(_seconds, seconds => duration.Record(seconds)));

        using var client = new HttpClient();
        var page = await client.GetStringAsync($"{app.Urls.First()}/metrics");

        Assert.Equal(
            MarkdownTable.Names(Repository.Read("docs/reference/telemetry.md"), "Metrics")
                .Where(name => name.Split('.')[^1] is "duration" or "lag").Order(),
            durations.Select(duration => duration.Name).Order());
        Assert.All(durations, duration =>
        {
            // Buckets are cumulative, so each value has its own bucket if every count appears.
            var finite = $"^{duration.Name.Replace('.', '_')}_seconds_bucket.*le=\"[0-9][^\"]*\"}} ([0-9]+)";
            var counts = Regex.Matches(page, finite, RegexOptions.Multiline)
                .Select(bucket => int.Parse(bucket.Groups[1].Value, CultureInfo.InvariantCulture));
            Assert.Equal(Enumerable.Range(0, _seconds.Length + 1), counts.Distinct());
        });
    }

    private static IEnumerable<Histogram<double>> Histograms() =>
        Directory.GetFiles(AppContext.BaseDirectory, "Ecom.*.dll")
            .SelectMany(file => Assembly.Load(AssemblyName.GetAssemblyName(file)).GetTypes())
            .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
            .Where(field => field.FieldType == typeof(Histogram<double>))
            .Select(field => (Histogram<double>)field.GetValue(null)!);
}
