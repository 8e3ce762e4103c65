using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Ecom.Import.Events;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Ingestion.Events;

namespace Ecom.Ingestion.Imports;

/// <summary>Writes an import's products, then its events in time order, with a checkpoint after each batch.</summary>
internal sealed partial class HistoryWriter(
    LocalIntake intake, ImportStore imports, RejectedRowStore rejected, EarlierImportStore earlier)
{
    /// <summary>The client of all imported events, whoever uploads them, so that their message ids collide.</summary>
    public const string Client = "importer";

    /// <summary>Writes what is not written yet, and adds the rows that are rejected to the history.</summary>
    public async Task<ImportReport> WriteAsync(
        ImportRow import, History history, Func<ImportReport> createReport, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        if (import.Progress is not { } progress || progress.Fingerprint != history.Fingerprint)
        {
            await rejected.ClearAsync(import, cancellation);
            var products = await WriteCatalogueAsync(import, history, cancellation);
            progress = new ImportProgress(history.Fingerprint, history.EventCount, products, new Tally(), 0);
            await imports.SaveProgressAsync(import, progress, cancellation);
        }

        var resumed = progress.Batches;
        var senders = await earlier.ListSendersAsync(cancellation);
        foreach (var events in EventBatches.Split(history.Events, item => item.Json.Length).Skip(resumed))
        {
            await earlier.CopyMessageKeysAsync(events, senders, cancellation);
            var batch = await WriteBatchAsync(import, events, cancellation);

            // A written batch is recorded even during a shutdown, or it would be reported as duplicates afterwards.
            await rejected.SaveReasonsAsync(import, GetRejectedRows(batch), CancellationToken.None);
            Count(batch, progress.Events);
            progress = progress with { Batches = progress.Batches + 1 };
            await imports.SaveProgressAsync(import, progress, CancellationToken.None);
        }

        var cancelled = new Tally();
        foreach (var events in history.Cancellations.Select(one => one.Event).Chunk(EventBatches.MaxEvents))
        {
            var known = await earlier.WhereOrderIsKnownAsync(events, cancellation);
            Count(await WriteBatchAsync(import, known, cancellation), cancelled);

            // These keep an older export from bringing the orders back.
            await WriteBatchAsync(import, [.. events.Except(known)], cancellation);
        }

        progress.Events.Add(cancelled);
        await rejected.LoadReasonsAsync(import, history, cancellation);
        return createReport() with
        {
            DryRun = false,
            ImportId = import.Id,
            Products = progress.Products.AcceptedEvents,
            UnchangedProducts = progress.Products.DuplicateEvents,
            RejectedProducts = progress.Products.RejectedEvents,
            Tally = progress.Events,
            CancelledSince = cancelled.AcceptedEvents,
            ResumedBatches = resumed,
            Seconds = watch.Elapsed.TotalSeconds,
        };
    }

    private static void Count(IEnumerable<(PreparedEvent Event, ItemResult Verdict)> batch, Tally tally)
    {
        foreach (var (item, result) in batch)
        {
            // Events derived from an order, such as its refund, have no lines of their own.
            var isOwn = item.Lines > 0 || item.Rows.Count == 0;
            tally.Count(isOwn ? result : result with { RejectedLines = [] }, item.Lines);
        }
    }

    private static ItemResult ToItem(EventResult result) => new()
    {
        Status = result.Status,
        Reason = result.Reason,
        Detail = result.Detail,
        RejectedLines =
            [.. result.RejectedLines.Select(line => new RejectedLine { Path = line.Path, Reason = line.Reason })],
    };

    public static IEnumerable<(SourceRow Row, string Reason)> GetRejectedRows(
        IEnumerable<(PreparedEvent Event, ItemResult Verdict)> batch) =>
        batch.SelectMany(one => one.Verdict.Status == ItemResult.Rejected
            ? one.Event.Rows.Select(row =>
                (row, string.Join(": ", new[] { one.Verdict.Reason, one.Verdict.Detail }.OfType<string>())))
            : from line in one.Verdict.RejectedLines
              let found = ProductNumber().Match(line.Path ?? "")
              where found.Success
              let number = int.Parse(found.Groups[1].Value, CultureInfo.InvariantCulture)
              where number < one.Event.Rows.Count
              select (one.Event.Rows[number], line.Reason));

    private async Task<(PreparedEvent Event, ItemResult Verdict)[]> WriteBatchAsync(
        ImportRow import, IReadOnlyList<PreparedEvent> events, CancellationToken cancellation)
    {
        var results = events.Count == 0 ? []
            : (await intake.WriteEventsAsync(Client, [.. events.Select(item => item.Json)], cancellation, import.Id))
                .Results;
        return [.. events.Zip(results.Select(ToItem))];
    }

    // Catalogue data is more complete than order data, so orders only overwrite products that came from orders.
    private async Task<Tally> WriteCatalogueAsync(ImportRow import, History history, CancellationToken cancellation)
    {
        var catalogue = history.Catalogue;
        var derived = catalogue.OnlySoldIds.ToHashSet();
        derived.ExceptWith(await earlier.FindListedProductsAsync(derived, cancellation));

        // One mistyped year must not date all products in the future.
        var last = history.Figures.Last + history.Json.Shift;
        var changedAt = last < import.CreatedAt ? last.Value : import.CreatedAt;
        var tally = new Tally();
        foreach (var batch in EventBatches.Split(catalogue.ToJson(changedAt, derived.Contains), json => json.Length))
        {
            foreach (var result in (await intake.WriteProductsAsync(Client, batch, cancellation, import.Id)).Results)
            {
                tally.Count(ToItem(result), lines: 0);
            }
        }

        return tally;
    }

    [GeneratedRegex(@"products\[(\d+)\]")]
    private static partial Regex ProductNumber();
}
