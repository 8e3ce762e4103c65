using System.Globalization;

namespace Ecom.Analytics.Timeline;

/// <summary>Where a page of a timeline starts. Newer steps do not move it.</summary>
/// <param name="At">The time of the last step that was returned, or null for the first page.</param>
/// <param name="Skip">The number of steps with exactly this time that were returned.</param>
internal readonly record struct TimelineCursor(DateTimeOffset? At, int Skip)
{
    /// <exception cref="BadHttpRequestException">The text is not a cursor.</exception>
    public static TimelineCursor Parse(string? text) =>
        string.IsNullOrEmpty(text) ? default
        : text.Split('.') is [var time, var count]
            && long.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var ticks)
            && ticks <= DateTimeOffset.MaxValue.Ticks
            && ushort.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var skip)
            ? new(new DateTimeOffset(ticks, TimeSpan.Zero), skip)
            : throw new BadHttpRequestException("cursor must come from the previous page, or be omitted.");

    /// <summary>Returns the cursor that follows a page which started at this one.</summary>
    public string GetNext(IReadOnlyList<TimelineStep> page)
    {
        var last = page[^1].At;
        var skip = page.Count(step => step.At == last) + (last == At ? Skip : 0);
        return string.Create(CultureInfo.InvariantCulture, $"{last.UtcTicks}.{skip}");
    }
}
