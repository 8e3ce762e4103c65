namespace Ecom.Algorithms.Segmentation;

/// <summary>Gives a model that was clustered its segment of new customers.</summary>
internal static class NewcomerSegment
{
    // Sets new customers apart, and sees to it that there is a true name for everybody else, and one for good customers
    // who stay away. Other segments without customers are left out, unless all customers are new.
    public static SegmentModel AddTo(SegmentModel clustered, IReadOnlyCollection<RfmValues> rows, int days)
    {
        RfmValues[] fresh = [.. rows.Where(row => row.AgeDays <= days)];
        var centre = fresh.Length == 0
            ? SegmentNames.PositionOf(SegmentNames.New)
            : [.. Enumerable.Range(0, RfmScaling.Dimensions).Select(
                axis => fresh.Average(row => clustered.Scaling.Transform(row)[axis]))];
        var names = clustered.Segments.Select(segment => segment.Name).ToHashSet();
        string[][] needed = [SegmentNames.OfAnyActive, SegmentNames.OfAnyLapsed, [SegmentNames.AtRisk]];
        var added = needed.Where(any => !any.Any(names.Contains)).Select(any => any[0]).ToArray();
        var model = clustered with
        {
            NewDays = days,
            LapsedDays = Math.Max(days + 1, (int)Math.Ceiling(Math.Exp(clustered.Scaling.Means[0]) - 1)),
            Segments =
            [
                new Segment(SegmentNames.New, centre, fresh.Length),
                .. clustered.Segments.Where(segment => !SegmentModel.IsNew(segment))
                    .Concat(added.Select(name => new Segment(name, SegmentNames.PositionOf(name), 0)))
                    .OrderBy(segment => segment.Centroid[0]),
            ],
        };
        var sizes = rows.CountBy(row => model.Assign(row).Name).ToDictionary();
        return model with
        {
            Segments =
            [
                .. model.Segments
                    .Select(segment => segment with { Customers = sizes.GetValueOrDefault(segment.Name) })
                    .Where(segment => segment.Customers > 0 || fresh.Length == rows.Count || SegmentModel.IsNew(segment)
                        || needed.Any(any => any.Contains(segment.Name))),
            ],
        };
    }
}
