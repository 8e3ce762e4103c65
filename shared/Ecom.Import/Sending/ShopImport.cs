using System.Diagnostics;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.Import.Sending;

/// <summary>Imports a shop's files through the public API, and resumes after an interruption.</summary>
/// <param name="gateway">Sends batches.</param>
/// <param name="time">Clock.</param>
/// <param name="stateFolder">The folder that stores import states.</param>
/// <param name="findKnown">
/// Returns the given products that are already in the catalogue; null to skip the lookup.
/// </param>
/// <param name="onSent">Called when everything has been sent, before the saved progress is deleted.</param>
public sealed class ShopImport(
    IngestionGateway gateway, TimeProvider time, string stateFolder,
    Func<IEnumerable<string>, CancellationToken, Task<IReadOnlySet<string>>>? findKnown = null,
    Action<History>? onSent = null)
{
    private readonly ShopSender _sender = new(gateway);

    /// <summary>Reads, prepares and sends files without prompting.</summary>
    /// <param name="files">The files.</param>
    /// <param name="address">The gateway's URL. An interrupted import is resumed only for the same URL.</param>
    /// <param name="shop">The defaults for values that the files omit.</param>
    /// <param name="moveToPresent">Whether all dates move by whole weeks, so that the last is recent.</param>
    /// <param name="progress">Receives the stage, the number of events sent and the total after each batch.</param>
    /// <param name="cancellation">Stops after the batches in flight.</param>
    /// <exception cref="SetupException">A file is not recognised, or ingestion rejects a request.</exception>
    public async Task<ImportReport> RunAsync(IReadOnlyList<string> files, Uri address, ShopSettings shop,
        bool moveToPresent, Action<string, int, int> progress, CancellationToken cancellation)
    {
        using var reader = new HistoryReader(
            new ReadOptions
            {
                Zone = TimeZoneInfo.FindSystemTimeZoneById(shop.TimeZone),
                ShopCurrency = shop.Currency,
                // Events are deduplicated by id, so changing the id format would count earlier imports twice.
                IdsAreNumbers = false,
            });
        reader.Read(files, [], rows => progress("Reading", rows, 0));
        reader.ResolveFormats();
        using var history = reader.Build(FindShift(files, address, moveToPresent, reader), time.GetUtcNow());
        return await SendAsync(files, history, address, shop.Currency, progress, cancellation);
    }

    /// <summary>Returns the date shift, reusing that of an interrupted import of the same files.</summary>
    public TimeSpan FindShift(IReadOnlyList<string> files, Uri address, bool moveToPresent, HistoryReader reader) =>
        ImportState.Find(stateFolder, files, address.ToString())?.Shift
        ?? (moveToPresent && reader.FindLast() is { } last
            ? WeekShift.ToPresent(last, time.GetUtcNow()) : TimeSpan.Zero);

    /// <summary>Sends a prepared history.</summary>
    /// <param name="files">The files.</param>
    /// <param name="history">The events read from the files.</param>
    /// <param name="address">The gateway's URL.</param>
    /// <param name="shopCurrency">The currency of amounts without one.</param>
    /// <param name="progress">Receives the stage, the number of events sent and the total.</param>
    /// <param name="cancellation">Stops after the batches in flight.</param>
    public async Task<ImportReport> SendAsync(IReadOnlyList<string> files, History history, Uri address,
        string shopCurrency, Action<string, int, int> progress, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var state = ImportState.Open(stateFolder, files, new ImportState
        {
            Address = address.ToString(),
            Shift = history.Json.Shift,
            Reading = history.Fingerprint,
        });
        var resumed = state.Batches.Count;
        var sentBefore = new SentOrders(stateFolder, address.ToString());

        progress("Catalogue", 0, history.EventCount);
        if (state.Products is null)
        {
            state.Products = await SendCatalogueAsync(history, sentBefore, cancellation);
            state.Save();
        }

        var total = await SendEventsAsync(history, state, sentBefore, progress, cancellation);
        foreach (var (row, reason) in state.Rejected())
        {
            history.Rejected.Add(row.Table, row.Line, reason);
        }

        var cancelled = await CancelAsync(history, sentBefore, cancellation);
        total.Add(cancelled);
        onSent?.Invoke(history);
        state.Complete();
        return ImportReport.Create(string.Join(", ", files.Select(Path.GetFileName)), history, shopCurrency) with
        {
            DryRun = false,
            Products = state.Products.AcceptedEvents,
            UnchangedProducts = state.Products.DuplicateEvents,
            RejectedProducts = state.Products.RejectedEvents,
            Tally = total,
            CancelledSince = cancelled.AcceptedEvents,
            ResumedBatches = resumed,
            Seconds = watch.Elapsed.TotalSeconds,
        };
    }

    // The tally includes batches sent before an interruption.
    private async Task<Tally> SendEventsAsync(History history, ImportState state, SentOrders sentBefore,
        Action<string, int, int> progress, CancellationToken cancellation)
    {
        var sent = state.Batches.Values.Sum(batch => batch.Events);
        await _sender.SendEventsAsync(history.Events, state.Batches.Keys.ToHashSet(), batch =>
        {
            state.Reject(batch.Number, BatchOutcome.GetRejectedRows(batch));
            state.Batches[batch.Number] = BatchOutcome.ComputeTally(batch, sentBefore);
            state.Save();
            sent += batch.Events.Count;
            progress("Events", sent, history.EventCount);
        }, cancellation);

        var total = new Tally();
        foreach (var batch in state.Batches.Values)
        {
            total.Add(batch);
        }

        return total;
    }

    private async Task<Tally> CancelAsync(History history, SentOrders sentBefore, CancellationToken cancellation)
    {
        var tally = new Tally();
        await _sender.SendEventsAsync(
            history.Cancellations.Where(one => sentBefore.Contains(one.Sale)).Select(one => one.Event),
            done: new HashSet<int>(),
            batch => tally.Add(batch.Tally()),
            cancellation);
        return tally;
    }

    // Catalogue data is more complete than order data, so orders only overwrite products that came from orders.
    private async Task<Tally> SendCatalogueAsync(
        History history, SentOrders sentBefore, CancellationToken cancellation)
    {
        const string Listed = "listed-product-";
        const string Sold = "sold-product-";
        var catalogue = history.Catalogue;
        var open = catalogue.OnlySoldIds.Where(id => !sentBefore.Contains(Listed + id)).ToHashSet();
        if (findKnown is not null)
        {
            open.ExceptWith(await findKnown(open.Where(id => !sentBefore.Contains(Sold + id)).ToArray(), cancellation));
        }

        var changedAt = (history.Figures.Last ?? time.GetUtcNow()) + history.Json.Shift;
        var tally = await _sender.SendProductsAsync(catalogue.ToJson(changedAt, open.Contains), cancellation);
        sentBefore.Add(catalogue.ListedIds.Select(id => (Listed + id, 0UL)));
        sentBefore.Add(open.Select(id => (Sold + id, 0UL)));
        return tally;
    }
}
