using System.Text.RegularExpressions;
using Ecom.Import.Events;

namespace Ecom.Import.Sending;

/// <summary>Maps ingestion's results for a batch to the orders and rows of an import.</summary>
public static partial class BatchOutcome
{
    /// <summary>Counts the results and records the accepted orders.</summary>
    public static Tally ComputeTally(SentBatch batch, SentOrders sentBefore)
    {
        var tally = batch.Tally();
        var duplicates = batch.Results.Where(one => one.Verdict.Status == ItemResult.Duplicate).ToArray();
        tally.ChangedEvents = duplicates.Count(one => sentBefore.HasChanged(one.Event));
        sentBefore.Add(batch.Results.Where(one => one.Verdict.Status != ItemResult.Rejected && one.Event.IsOrderEvent)
            .Select(one => (one.Event.Id, one.Event.Content)));
        return tally;
    }

    /// <summary>Returns the source rows whose event or order line was rejected.</summary>
    public static IEnumerable<(SourceRow Row, string Reason)> GetRejectedRows(SentBatch batch)
    {
        foreach (var (item, result) in batch.Results)
        {
            if (result.Status == ItemResult.Rejected)
            {
                var reason = string.Join(": ", new[] { result.Reason, result.Detail }.OfType<string>());
                foreach (var row in item.Rows)
                {
                    yield return (row, reason);
                }

                continue;
            }

            foreach (var line in result.RejectedLines)
            {
                if (ProductNumber().Match(line.Path ?? "") is { Success: true } found
                    && int.Parse(found.Groups[1].ValueSpan) is var number && number < item.Rows.Count)
                {
                    yield return (item.Rows[number], line.Reason);
                }
            }
        }
    }

    [GeneratedRegex(@"products\[(\d+)\]")]
    private static partial Regex ProductNumber();
}
