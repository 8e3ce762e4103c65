using Ecom.Console.Metrics;

namespace Ecom.UnitTests.Console;

public sealed class MetricSampleTests
{
    [Fact]
    public void Only_API_requests_are_counted()
    {
        var (instance, totals) = PrometheusText.Parse("""
            target_info{service_name="ecom-ingestion",service_instance_id="a"} 1
            # TYPE ecom_outbox_published_total counter
            ecom_outbox_published_total 7 1700000000
            ecom_ingestion_events_total{ecom_outcome="accepted",ecom_reason=""} 30
            ecom_ingestion_events_total{ecom_outcome="rejected",ecom_reason="no_rate"} 2
            http_server_request_duration_seconds_bucket{http_route="/v1/products/{id}",le="0.002"} 4
            http_server_request_duration_seconds_bucket{http_route="/v1/products/{id}",le="+Inf"} 9
            http_server_request_duration_seconds_count{http_response_status_code="404",http_route="/v1/products/{id}"} 9
            http_server_request_duration_seconds_count{http_response_status_code="503",http_route="/v1/errors/"} 1
            http_server_request_duration_seconds_count{http_response_status_code="503",http_route="/health/ready"} 50
            http_server_request_duration_seconds_count{http_response_status_code="200",http_route="/v1/alerts/stream"} 3
            """);

        Assert.Equal("a", instance);
        Assert.Equal((10, 1, 4), (totals.Requests, totals.Errors, totals.LatencyBuckets[1]));
        Assert.Equal((30, 2, 7), (totals.Accepted, totals.Rejected, totals.Published));
    }

    [Theory]
    [InlineData(0.1, 0.5)]
    [InlineData(0.5, 3.5)]
    [InlineData(0.99, 10_000)]
    public void A_latency_is_interpolated_within_its_bucket(double quantile, double milliseconds)
    {
        var sample = new MetricSample { Requests = 10, LatencyBuckets = [2, 2, .. Enumerable.Repeat(8.0, 11)] };

        Assert.Equal(milliseconds, sample.GetLatency(quantile));
    }

    [Fact]
    public void Replicas_restarts_and_long_pauses_cause_no_spikes()
    {
        var tracker = new CounterTracker();
        (double?, double?) Read(int minute, string instance, double requests)
        {
            var at = DateTimeOffset.UnixEpoch.AddMinutes(minute);
            var sample = tracker.Next(instance, new MetricSample { At = at, Requests = requests });
            return (sample?.Requests, sample?.Seconds);
        }

        Assert.Equal((null, null), Read(0, "a", 100));
        Assert.Equal((null, null), Read(1, "b", 9_000));
        Assert.Equal((20, 60), Read(2, "a", 120));
        Assert.Equal((30, 120), Read(4, "b", 9_030));
        Assert.Equal((null, null), Read(5, "a", 3));
        Assert.Equal((null, null), Read(60, "a", 500));
    }
}
