using System.Diagnostics;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.Import.Sending;

/// <summary>Sends a shop's files through the public API; interrupted, it goes on where it was.</summary>
/// <param name="gateway">Sends batches.</param>
/// <param name="time">Clock.</param>
/// <param name="stateFolder">Where states of imports are kept.</param>
/// <param name="findKnown">Finds those of some products that the catalogue has; null: none are looked for.</param>
/// <param name="onSent">Called when everything has been sent, before the saved progress is deleted.</param>
public sealed class ShopImport(
    IngestionGateway gateway, TimeProvider time, string stateFolder,
    Func<IEnumerable<string>, CancellationToken, Task<IReadOnlySet<string>>>? findKnown = null,
    Action<History>? onSent = null)
{
    private readonly ShopSender _sender = new(gateway);

    /// <summary>Reads, prepares and sends files without asking.</summary>
    /// <param name="files">The files.</param>
    /// <param name="address">Where the gateway sends to: an interrupted import is continued only there.</param>
    /// <param name="shop">Holds for what the files leave open.</param>
    /// <param name="moveToPresent">Whether all dates move by whole weeks, so that the last is recent.</param>
    /// <param name="progress">Called with the stage, events sent and events in all, after each batch.</param>
    /// <param name="cancellation">Stops after the batches that are under way.</param>
    /// <exception cref="SetupException">A file cannot be understood, or ingestion refuses.</exception>
    public async Task<ImportReport> RunAsync(IReadOnlyList<string> files, Uri address, ShopSettings shop,
        bool moveToPresent, Action<string, int, int> progress, CancellationToken cancellation)
    {
        using var reader = new HistoryReader(
            new ReadingChoice
            {
                Zone = TimeZoneInfo.FindSystemTimeZoneById(shop.TimeZone),
                ShopCurrency = shop.Currency,
                // Events are known by their ids: written in another way, those of an earlier import would count twice.
                IdsAreNumbers = false,
            });
        reader.Read(files, [], rows => progress("Reading", rows, 0));
        reader.Settle();
        using var history = reader.Build(FindShift(files, address, moveToPresent, reader), time.GetUtcNow());
        return await SendAsync(files, history, address, shop.Currency, progress, cancellation);
    }

    /// <summary>By how much dates move: as in the interrupted import of the same files, if there is one.</summary>
    public TimeSpan FindShift(IReadOnlyList<string> files, Uri address, bool moveToPresent, HistoryReader reader) =>
        ImportState.Find(stateFolder, files, address.ToString())?.Shift
        ?? (moveToPresent && reader.FindLast() is { } last
            ? WeekShift.ToPresent(last, time.GetUtcNow()) : TimeSpan.Zero);

    /// <summary>Sends what was prepared.</summary>
    /// <param name="files">The files.</param>
    /// <param name="history">What they came to.</param>
    /// <param name="address">Where the gateway sends to.</param>
    /// <param name="shopCurrency">Currency of what states none.</param>
    /// <param name="progress">Called with the stage, events sent and events in all.</param>
    /// <param name="cancellation">Stops after the batches that are under way.</param>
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
        return ImportReport.Of(string.Join(", ", files.Select(Path.GetFileName)), history, shopCurrency) with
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

    // The tally is of all batches, also those sent before an interruption.
    private async Task<Tally> SendEventsAsync(History history, ImportState state, SentOrders sentBefore,
        Action<string, int, int> progress, CancellationToken cancellation)
    {
        var sent = state.Batches.Values.Sum(batch => batch.Events);
        await _sender.SendEventsAsync(history.Events, state.Batches.Keys.ToHashSet(), batch =>
        {
            state.Reject(batch.Number, BatchOutcome.RejectedRowsOf(batch));
            state.Batches[batch.Number] = BatchOutcome.TallyOf(batch, sentBefore);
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
            history.Cancellations.Where(one => sentBefore.Knows(one.Sale)).Select(one => one.Event),
            done: new HashSet<int>(),
            batch => tally.Add(batch.Tally()),
            cancellation);
        return tally;
    }

    // A catalogue knows more of a product than an order does: only what came from orders is sent again.
    private async Task<Tally> SendCatalogueAsync(
        History history, SentOrders sentBefore, CancellationToken cancellation)
    {
        const string Listed = "listed-product-";
        const string Sold = "sold-product-";
        var catalogue = history.Catalogue;
        var open = catalogue.OnlySoldIds.Where(id => !sentBefore.Knows(Listed + id)).ToHashSet();
        if (findKnown is not null)
        {
            open.ExceptWith(await findKnown(open.Where(id => !sentBefore.Knows(Sold + id)).ToArray(), cancellation));
        }

        var changedAt = (history.Figures.Last ?? time.GetUtcNow()) + history.Json.Shift;
        var tally = await _sender.SendProductsAsync(catalogue.ToJson(changedAt, open.Contains), cancellation);
        sentBefore.Add(catalogue.ListedIds.Select(id => (Listed + id, 0UL)));
        sentBefore.Add(open.Select(id => (Sold + id, 0UL)));
        return tally;
    }
}
