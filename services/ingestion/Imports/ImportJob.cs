using System.Data.Common;
using Ecom.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Ingestion.Listing;
using Ecom.Ingestion.Vocabulary;
using Ecom.Shops;
using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Imports;

/// <summary>Previews, runs and undoes the queued imports one at a time, which limits their memory.</summary>
internal sealed partial class ImportJob(
    ImportStore imports,
    UploadStore uploads,
    SavedMappingStore mappings,
    RejectedRowStore rejected,
    ImportPrivacyStore privacy,
    EarlierImportStore earlier,
    TakenNumbers numbers,
    ExpectedRejections expected,
    ProductIndex products,
    HistoryWriter writer,
    UndoStore undo,
    ListingStore listing,
    Shop shop,
    Leases leases,
    ILogger<ImportJob> logger) : LeasedJob("imports", TimeSpan.FromSeconds(2), leases, logger)
{
    // A file that crashes the service must not do so for ever.
    private const int MaxAttempts = 4;

    public override IReadOnlyList<string> Tables => ["imports"];

    /// <summary>Starts on a newly queued import without waiting for the next interval.</summary>
    public void Notify() => Wake();

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (await imports.FindNextAsync(cancellation) is { } import)
        {
            var isStuck = await imports.CountAttemptAsync(import, cancellation) > MaxAttempts;
            if (import.State == ImportStates.Undoing)
            {
                var stopped = new ImportOutcome(
                    ImportStates.Cancelled, Error: "Undoing has stopped. Check ingestion's log, then undo it again.");
                await (isStuck
                    ? imports.FinishAsync(import, stopped, cancellation)
                    : undo.UndoAsync(import, cancellation));
                continue;
            }

            var outcome = isStuck
                ? new ImportOutcome(ImportStates.Failed, Error: $"The import was interrupted {MaxAttempts} times "
                    + "without progress. Check the log and the memory of the ingestion service, then start it again.")
                : await TryProcessAsync(import, cancellation);
            if (outcome is not null)
            {
                await imports.FinishAsync(import, outcome, cancellation);
            }
        }
    }

    // Returns null if a request has changed the import.
    private async Task<ImportOutcome?> TryProcessAsync(ImportRow import, CancellationToken cancellation)
    {
        var settings = new ShopSettings(shop.BaseCurrency, shop.TimeZone.Id);
        using var reader = new HistoryReader(import.Options.ToReadOptions(settings) with
        {
            FindProduct = id => products.IsProduct(id) ? id : products.FindByAlias(id),
        });
        try
        {
            return await ProcessAsync(import, reader, settings, cancellation);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return null;
        }
        catch (SetupException error)
        {
            var preview = Previews.Create(reader, error.Prompts);
            return error.Prompts.Count > 0
                ? new ImportOutcome(ImportStates.NeedsInput, preview)
                : new ImportOutcome(ImportStates.Failed, preview, Error: error.Message);
        }
        catch (Exception error) when (error is not (DbException or OperationCanceledException or TimeoutException))
        {
            LogFailed(error, import.Id);
            return new ImportOutcome(
                ImportStates.Failed, Error: "The files could not be imported. Ingestion's log has the cause.");
        }
    }

    private async Task<ImportOutcome> ProcessAsync(
        ImportRow import, HistoryReader reader, ShopSettings settings, CancellationToken cancellation)
    {
        var saved = await mappings.ListAsync(cancellation);
        var own = import.Options.ParseMappings(saved);

        // Reading blocks its thread for minutes, and the requests need those of the pool.
        using var history = await Task.Factory.StartNew(
            () => Read(import, reader, own, cancellation),
            cancellation,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default);
        var questions = reader.OpenQuestions is [] && !reader.KnowsStore && import.Progress is null
            && await numbers.AskAsync(history, cancellation) is { } store ? [store] : reader.OpenQuestions;
        if (questions.Count > 0)
        {
            return CreatePreview(ImportStates.NeedsInput, CreateReport());
        }

        history.Catalogue.StoredIds =
            (await earlier.FindListedProductsAsync([.. history.Catalogue.OnlySoldIds], cancellation)).ToHashSet();
        if (import.State == ImportStates.Reading)
        {
            var invalidProducts = expected.Announce(history, cancellation);
            await rejected.ClearAsync(import, cancellation);
            await rejected.SaveRowsAsync(import, history, cancellation);
            await privacy.IndexAsync(import, history.Tables, cancellation);
            return CreatePreview(ImportStates.Ready, CreateReport() with { RejectedProducts = invalidProducts });
        }

        var report = await writer.WriteAsync(import, history, CreateReport, cancellation);
        await listing.InferAsync(cancellation);
        await rejected.SaveRowsAsync(import, history, cancellation);
        if (import.SaveMappings && report.IsGood)
        {
            await mappings.SaveAsync(import, reader, cancellation);
        }

        return new ImportOutcome(ImportStates.Completed, Report: report);

        ImportOutcome CreatePreview(string state, ImportReport totals) =>
            new(state, Previews.Create(reader, questions, history, totals, settings), totals);

        ImportReport CreateReport() =>
            ImportReport.Create(string.Join(", ", import.Files.Select(file => file.Name)), history, settings.Currency);
    }

    // Undated rows get the time of the upload, so that a resumed import produces the same events.
    private History Read(
        ImportRow import, HistoryReader reader, IReadOnlyList<Mapping> own, CancellationToken cancellation) =>
        reader.Preview(uploads.GetFiles(import, cancellation), own, _ => cancellation.ThrowIfCancellationRequested(),
            () => TimeSpan.FromDays(import.Options.ShiftDays), import.CreatedAt);

    [LoggerMessage(Level = LogLevel.Error, Message = "Import {Import} failed")]
    private partial void LogFailed(Exception error, Guid import);
}
