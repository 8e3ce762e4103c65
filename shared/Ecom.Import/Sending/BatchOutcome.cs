using System.Text.RegularExpressions;
using Ecom.Import.Events;

namespace Ecom.Import.Sending;

/// <summary>Maps ingestion's results for a batch to the orders and rows of an import.</summary>
public static partial class BatchOutcome
{
    /// <summary>Counts the results and records the accepted orders.</summary>
    public static Tally TallyOf(SentBatch batch, SentOrders sentBefore)
    {
        var tally = batch.Tally();
        var duplicates = batch.Verdicts.Where(one => one.Verdict.Status == Verdict.Duplicate).ToArray();
        tally.ChangedEvents = duplicates.Count(one => sentBefore.HasChanged(one.Event));
        sentBefore.Add(batch.Verdicts.Where(one => one.Verdict.Status != Verdict.Rejected && one.Event.IsOfOrder)
            .Select(one => (one.Event.Id, one.Event.Content)));
        return tally;
    }

    /// <summary>Returns the source rows whose event or order line was rejected.</summary>
    public static IEnumerable<(SourceRow Row, string Reason)> RejectedRowsOf(SentBatch batch)
    {
        foreach (var (item, verdict) in batch.Verdicts)
        {
            if (verdict.Status == Verdict.Rejected)
            {
                var reason = string.Join(": ", new[] { verdict.Reason, verdict.Detail }.OfType<string>());
                foreach (var row in item.Rows)
                {
                    yield return (row, reason);
                }

                continue;
            }

            foreach (var line in verdict.RejectedLines)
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
