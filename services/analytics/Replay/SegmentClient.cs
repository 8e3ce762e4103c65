using System.Net;
using System.Runtime.CompilerServices;
using Ecom.Contracts.Profiles;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Analytics.Replay;

/// <summary>Reads every customer's current segment from profiling.</summary>
internal sealed class SegmentClient(HttpClient http)
{
    private const int PageSize = 1_000;

    /// <summary>Returns the segments in pages. They are dated so early that any message replaces them.</summary>
    public async IAsyncEnumerable<SegmentsAssigned> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        var model = await ReadModelAsync(cancellation);
        foreach (var segment in model.Segments.Select(one => one.Name))
        {
            var path = $"v1/segments/{Uri.EscapeDataString(segment)}/customers?limit={PageSize}&cursor=";
            var cursor = "";
            while (await http.GetFromJsonAsync<string[]>(path + cursor, cancellation) is [.., var last] ids)
            {
                cursor = Uri.EscapeDataString(last);
                yield return new SegmentsAssigned
                {
                    Customers = [.. ids.Select(id => new AssignedSegment { CustomerId = id, Segment = segment })],
                    ModelVersion = model.ModelVersion,
                    AssignedAt = DateTimeOffset.UnixEpoch,
                };
            }
        }
    }

    private async Task<Segmentation> ReadModelAsync(CancellationToken cancellation)
    {
        using var response = await http.GetAsync("v1/segments", cancellation);

        // A model that could not be loaded has the same status, but its customers have segments.
        return response.StatusCode == HttpStatusCode.NotFound
            && await response.Content.ReadFromJsonAsync<ProblemDetails>(cancellation)
                is { Title: "No segmentation yet" }
            ? new Segmentation(0, [])
            : (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Segmentation>(cancellation))!;
    }

    private sealed record Segmentation(int ModelVersion, IReadOnlyList<Segment> Segments);

    private sealed record Segment(string Name);
}
