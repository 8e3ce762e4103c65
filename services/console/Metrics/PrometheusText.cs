using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Console.Metrics;

/// <summary>Reads a service's metrics from the Prometheus text format.</summary>
internal static partial class PrometheusText
{
    /// <summary>Returns the id of the process, and its totals since it started.</summary>
    public static (string Instance, MetricSample Totals) Parse(string text)
    {
        var series = Line().Matches(text).ToLookup(
            line => line.Groups["name"].Value,
            line => new Series(line.Groups["labels"].Value, ParseNumber(line.Groups["value"].Value)));
        var requests = series["http_server_request_duration_seconds_count"].Where(IsApiRequest).ToArray();
        var buckets = series["http_server_request_duration_seconds_bucket"].Where(IsApiRequest)
            .ToLookup(bucket => ParseNumber(bucket["le"]));
        var events = series["ecom_ingestion_events_total"].ToLookup(counter => counter["ecom_outcome"]);
        return (series["target_info"].FirstOrDefault()?["service_instance_id"] ?? "", new MetricSample
        {
            Requests = Sum(requests),
            Errors = Sum(requests.Where(counter => counter["http_response_status_code"].StartsWith('5'))),
            LatencyBuckets = [.. MetricSample.Bounds.Select(bound => Sum(buckets[bound]))],
            Accepted = Sum(events["accepted"]),
            Rejected = Sum(events["rejected"]),
            Published = Sum(series["ecom_outbox_published_total"]),
            Outbox = Sum(series["ecom_outbox_backlog"]),
            Failed = Sum(series["ecom_errors_parked"]),
        });
    }

    // Probes and assets would hide the shop's requests, and a stream lasts as long as its reader likes.
    private static bool IsApiRequest(Series series) =>
        series["http_route"].Split('/') is ["", "v1" or "mp", .., not "stream"];

    private static double Sum(IEnumerable<Series> series) => series.Sum(one => one.Value);

    private static double ParseNumber(string text) =>
        double.TryParse(text, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value) ? value : 0;

    [GeneratedRegex(
        @"^(?<name>(http_server|ecom|target)_\w+)(\{(?<labels>.*)\})? (?<value>\S+)", RegexOptions.Multiline)]
    private static partial Regex Line();

    private sealed record Series(string Labels, double Value)
    {
        // The labels that are read here never contain a quote.
        public string this[string label] =>
            $",{Labels}".Split($",{label}=\"") is [_, var rest, ..] ? rest.Split('"', 2)[0] : "";
    }
}
