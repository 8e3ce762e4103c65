namespace Ecom.Training.DataChecks;

/// <summary>Fails if views go on, but hardly any visitor has more than one in a day.</summary>
/// <remarks>
/// That happens if everyone shares an id, or if each event has a new one. A crawler or a campaign only adds to the
/// usual visitors, so it passes.
/// </remarks>
internal static class VisitorIdsCheck
{
    public const string Name = "visitor-ids";

    // A crawler can be alone in the shop for a night.
    private const int MinHours = 12;

    public static DataCheckResult Run(IEnumerable<Observation> rows, DateTime since)
    {
        var views = rows.Where(row => row.Kind == "view").ToList();
        if (views.Count == 0)
        {
            return new(Name, DataCheckResult.Skipped, "The recent data has no views.");
        }

        // Signed-in customers can hide a fault in the anonymous ids.
        var loss = DescribeLoss("several views", views, since)
            ?? DescribeLoss("several anonymous views", views.FindAll(row => row.IsAnonymous), since);
        return loss is null
            ? new(Name, DataCheckResult.Passed, "Visitors keep their ids as before.")
            : new(Name, DataCheckResult.Failed, $"{loss} Give each browser its own id, and keep it between pages.");
    }

    private static string? DescribeLoss(string what, List<Observation> views, DateTime since)
    {
        var seen = new HashSet<(ulong, DateTime)>();
        var seconds = views.Where(row => !seen.Add((row.Visitor, row.At.Date)))
            .DistinctBy(row => (row.Visitor, row.At.Date));
        return VisitLoss.Describe(
            what, [.. seconds.Select(row => row.At)], [.. views.Select(row => row.At)], since, MinHours);
    }
}
