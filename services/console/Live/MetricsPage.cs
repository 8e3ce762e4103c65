using System.Globalization;

namespace Ecom.Console.Live;

/// <summary>Parses a service's metrics in the Prometheus text format.</summary>
internal static class MetricsPage
{
    private const string PublishedMetric = "ecom_outbox_published";

    /// <summary>Finds the counter of published messages in a Prometheus page.</summary>
    /// <returns>Null if the counter is absent because nothing has been published yet.</returns>
    public static long? Published(string metrics)
    {
        double? sum = null;
        foreach (var line in metrics.AsSpan().EnumerateLines())
        {
            if (line.StartsWith(PublishedMetric, StringComparison.Ordinal)
                && line.Contains("_total", StringComparison.Ordinal))
            {
                var sample = line[(line.Contains('}') ? line.LastIndexOf('}') + 1 : line.IndexOf(' '))..].Trim();
                var end = sample.IndexOf(' ');
                if (double.TryParse(
                    end < 0 ? sample : sample[..end], NumberStyles.Float, CultureInfo.InvariantCulture, out var value))
                {
                    sum = (sum ?? 0) + value;
                }
            }
        }

        return (long?)sum;
    }
}
