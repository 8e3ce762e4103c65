using Ecom.Training.Data;

namespace Ecom.Training.DataChecks;

/// <summary>Fails if views, carts or purchases have all but stopped while another of them goes on.</summary>
/// <remarks>It counts visits, which here are one visitor's events of one kind in one hour.</remarks>
internal static class EventMixCheck
{
    public const string Name = "event-mix";

    private static readonly string[] _kinds = ["view", "cart", EventKind.Purchase];

    public static DataCheckResult Run(IEnumerable<Observation> rows, DateTime since)
    {
        var visits = rows.Where(row => _kinds.Contains(row.Kind))
            .DistinctBy(row => (row.Visitor, row.Kind, VisitLoss.GetHour(row.At)))
            .GroupBy(row => row.Kind, row => row.At)
            .ToDictionary(kind => kind.Key, kind => kind.ToArray());
        if (visits.Count < 2)
        {
            return new(Name, DataCheckResult.Skipped, "The recent data has only one kind of event.");
        }

        var losses = visits.Select(kind => visits.Where(other => other.Key != kind.Key)
            .Select(other => VisitLoss.Describe($"{kind.Key} events", kind.Value, other.Value, since))
            .FirstOrDefault(loss => loss is not null));
        return string.Join(' ', losses.OfType<string>()) is { Length: > 0 } text
            ? new(Name, DataCheckResult.Failed, $"{text} Make the shop send these events again.")
            : new(Name, DataCheckResult.Passed, "No kind of event has stopped arriving.");
    }
}
