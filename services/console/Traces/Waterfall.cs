namespace Ecom.Console.Traces;

/// <summary>
/// The layout of a trace's spans as bars on one time axis, nested by parent and ordered by start time.
/// </summary>
public sealed record Waterfall
{
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>The length of the axis in microseconds, at least 1.</summary>
    public required long DurationUs { get; init; }

    /// <summary>The rows, with parents before their children.</summary>
    public required IReadOnlyList<WaterfallRow> Rows { get; init; }

    /// <summary>Lays out the spans of one trace, which may be given in any order.</summary>
    /// <remarks>
    /// A span whose parent was not received is shown at the top level as an orphan. Spans that form a cycle, which no
    /// correct tracer sends, are shown once, also as orphans. It takes O(n log n) time.
    /// </remarks>
    public static Waterfall From(IReadOnlyList<SpanResponse> spans)
    {
        if (spans.Count == 0)
        {
            return new Waterfall { StartedAt = DateTimeOffset.UnixEpoch, DurationUs = 1, Rows = [] };
        }

        var ordered = spans
            .OrderBy(span => span.StartedAt)
            .ThenBy(span => span.SpanId, StringComparer.Ordinal)
            .ToArray();
        var start = ordered[0].StartedAt;
        var end = ordered.Max(End);
        var axis = Math.Max(1, (long)(end - start).TotalMicroseconds);
        return new Waterfall { StartedAt = start, DurationUs = axis, Rows = LayOut(ordered, start, axis) };
    }

    private static List<WaterfallRow> LayOut(SpanResponse[] ordered, DateTimeOffset start, long axis)
    {
        var known = ordered.Select(span => span.SpanId).ToHashSet(StringComparer.Ordinal);
        var children = ordered
            .Where(span => span.ParentId is not null && known.Contains(span.ParentId))
            .ToLookup(span => span.ParentId!, StringComparer.Ordinal);
        var placed = new HashSet<string>(StringComparer.Ordinal);
        var rows = new List<WaterfallRow>(ordered.Length);
        var tops = ordered.Where(span => span.ParentId is null || !known.Contains(span.ParentId));

        // Any span that remains after the top-level spans are placed is part of a cycle.
        foreach (var top in tops.Concat(ordered))
        {
            Place(top);
        }

        return rows;

        void Place(SpanResponse top)
        {
            var open = new Stack<(SpanResponse Span, int Depth)>();
            open.Push((top, 0));
            while (open.TryPop(out var next))
            {
                if (!placed.Add(next.Span.SpanId))
                {
                    continue;
                }

                rows.Add(new WaterfallRow
                {
                    Span = next.Span,
                    Depth = next.Depth,
                    IsOrphan = next.Depth == 0 && next.Span.ParentId is not null,
                    Offset = (next.Span.StartedAt - start).TotalMicroseconds / axis,
                    Width = next.Span.Duration.TotalMicroseconds / axis,
                });
                foreach (var child in children[next.Span.SpanId].Reverse())
                {
                    open.Push((child, next.Depth + 1));
                }
            }
        }
    }

    private static DateTimeOffset End(SpanResponse span) => span.StartedAt + span.Duration;
}

/// <summary>One bar of the waterfall.</summary>
public sealed record WaterfallRow
{
    public required SpanResponse Span { get; init; }

    /// <summary>The nesting depth, which is 0 for a root.</summary>
    public required int Depth { get; init; }

    /// <summary>True if the span has a parent that is not in the trace.</summary>
    public required bool IsOrphan { get; init; }

    /// <summary>The start as a fraction of the axis, from 0 to 1.</summary>
    public required double Offset { get; init; }

    /// <summary>The length as a fraction of the axis, from 0 to 1.</summary>
    public required double Width { get; init; }
}
