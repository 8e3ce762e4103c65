using System.Text.Json;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Import.Tables;

namespace Ecom.Cli.Import;

/// <summary>Imports files that the command has previewed, and resumes after an interruption.</summary>
internal sealed class ShopImport(
    IngestionTarget target, IReadOnlyList<string> files, string stateFolder, TimeProvider clock)
{
    private readonly ImportClient _client = new(IngestionGateway.Connect(target.Address, target.Key, clock));

    /// <summary>The id of the import, once it has been created.</summary>
    public Guid Id { get; private set; }

    /// <summary>The date shift of an interrupted import of the same files; null if there is none.</summary>
    public TimeSpan? EarlierShift => ImportState.Load(StatePath, target.Address)?.Shift;

    private string StatePath => field ??= ImportState.GetPath(stateFolder, files);

    /// <summary>Reads and imports the files without prompting or training.</summary>
    public async Task<ImportReport> RunAsync(
        ShopSettings shop, bool moveToPresent, Action<string, int, int> progress, CancellationToken cancellation)
    {
        // Events are deduplicated by id, so changing the id format would count earlier imports twice.
        var options = new ImportOptions { Ids = "as-written", Mappings = [] };
        using var reader = new HistoryReader(options.ToReadOptions(shop));
        var now = clock.GetUtcNow();
        using var history = reader.Preview(
            [.. files.Select(ByteSource.FromFile)], [], rows => progress("Reading", rows, 0),
            () => EarlierShift ?? FindShift(reader, moveToPresent, now), now);
        reader.RequireAnswers();
        return await SendAsync(history, options, train: false, progress, cancellation);
    }

    public static TimeSpan FindShift(HistoryReader reader, bool moveToPresent, DateTimeOffset now) =>
        moveToPresent && reader.FindLast() is { } last ? WeekShift.ToPresent(last, now) : TimeSpan.Zero;

    /// <summary>Uploads and imports the files, and adds the rows that ingestion rejects to their history.</summary>
    public async Task<ImportReport> SendAsync(History history, ImportOptions options, bool train,
        Action<string, int, int> progress, CancellationToken cancellation)
    {
        options = options with { ShiftDays = history.Json.Shift.Days };
        var import = await FindInterruptedAsync(options, cancellation)
            ?? await _client.CreateAsync(files, options, cancellation);
        Id = import.Id;
        new ImportState(target.Address.ToString(), history.Json.Shift, Id).Save(StatePath);
        var report = await _client.RunAsync(import, files, train, progress, cancellation);
        foreach (var (row, reason) in await _client.ListRejectedAsync(Id, cancellation))
        {
            history.Rejected.Add(row.Table, row.Line, reason);
        }

        SavedShop.Save(stateFolder, history);
        File.Delete(StatePath);
        return report;
    }

    private async Task<ImportStatus?> FindInterruptedAsync(ImportOptions options, CancellationToken cancellation)
    {
        var found = ImportState.Load(StatePath, target.Address)?.ImportId is { } id
            ? await target.TryGetAsync($"v1/imports/{id}", TimeSpan.FromMinutes(1), cancellation)
            : null;
        return found.Deserialize<ImportStatus>(JsonSerializerOptions.Web) is { } import
            && import.State is not (ImportStates.Cancelled or ImportStates.NeedsInput) && import.Undo is null
            && JsonSerializer.Serialize(import.Options) == JsonSerializer.Serialize(options) ? import : null;
    }
}
