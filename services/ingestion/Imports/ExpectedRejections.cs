using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Events;
using Ecom.Ingestion.Products;
using Line = Ecom.Import.Sending.RejectedLine;

namespace Ecom.Ingestion.Imports;

/// <summary>Validates an import as writing it would, so that its preview announces what will be rejected.</summary>
internal sealed class ExpectedRejections(EventReader events, ProductReader products, TimeProvider clock)
{
    /// <summary>Adds the rows of invalid events to the history, and returns the invalid products by reason.</summary>
    public Dictionary<string, int> Announce(History history, CancellationToken cancellation)
    {
        var receipt = new Receipt(HistoryWriter.Client, clock.GetUtcNow());
        foreach (var batch in history.Events.Chunk(EventBatches.MaxEvents))
        {
            cancellation.ThrowIfCancellationRequested();
            var results = batch.AsParallel().AsOrdered()
                .Select(item => (item, ToItem(events.Read(item.Json, receipt))));
            foreach (var (row, reason) in HistoryWriter.GetRejectedRows(results.ToArray()))
            {
                history.Rejected.Add(row.Table, row.Line, reason);
            }
        }

        return history.Catalogue.ToJson(receipt.ReceivedAt, _ => false)
            .Select(json => products.Read(json, receipt).Rejection?.Reason).OfType<string>()
            .CountBy(reason => reason).ToDictionary();
    }

    private static ItemResult ToItem(ReadEvent read) => new()
    {
        Status = read.Rejection is null ? "accepted" : ItemResult.Rejected,
        Reason = read.Rejection?.Reason,
        Detail = read.Rejection?.Detail,
        RejectedLines = [.. read.RejectedLines.Select(line => new Line { Path = line.Path, Reason = line.Reason })],
    };
}
