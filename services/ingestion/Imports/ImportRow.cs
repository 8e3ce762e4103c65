using System.Text.Json;
using Ecom.Import.Sending;

namespace Ecom.Ingestion.Imports;

/// <summary>A stored import.</summary>
internal sealed record ImportRow
{
    public const string Select = """
        select id, state, revision, created_by, created_at, files_expire_at, train, save_mappings, preview, error,
            options as options_json, layouts as layouts_json, progress as progress_json, report as report_json,
            has_journal, undo as undo_json,
            train and state = 'completed' and exists (select from training_requests) as training_pending,
            (select json_agg(json_build_object(
                'name', name, 'size', size, 'received', received, 'modifiedAt', modified_at) order by number)
             from import_files where import_id = id) as files_json
        from imports
        """;

    public required Guid Id { get; init; }

    public required string State { get; init; }

    public required int Revision { get; init; }

    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public required DateTimeOffset? FilesExpireAt { get; init; }

    public required bool Train { get; init; }

    public required bool SaveMappings { get; init; }

    public required bool TrainingPending { get; init; }

    public required byte[]? Preview { get; init; }

    public required string? Error { get; init; }

    public required string FilesJson { get; init; }

    public required string OptionsJson { get; init; }

    public required string LayoutsJson { get; init; }

    public required string? ProgressJson { get; init; }

    public required string? ReportJson { get; init; }

    public required bool HasJournal { get; init; }

    public required string? UndoJson { get; init; }

    public UndoResult? Undo => Parse<UndoResult>(UndoJson);

    /// <summary>Why the import cannot be undone, or null if it can.</summary>
    public string? UndoConflict => State switch
    {
        ImportStates.Undoing => "The import is already being undone.",
        ImportStates.Undone => "The import has already been undone.",
        ImportStates.Importing => "The import is still running. Wait until it ends, or cancel it first.",
        _ when !HasJournal && ProgressJson is not null =>
            "This import kept no record of its changes, so it cannot be undone.",
        ImportStates.Completed or ImportStates.Failed or ImportStates.Cancelled when HasJournal => null,
        _ => "The import has not started, so there is nothing to undo.",
    };

    public UploadedFile[] Files => Parse<UploadedFile[]>(FilesJson)!;

    public ImportOptions Options => Parse<ImportOptions>(OptionsJson)!;

    public TableLayout[] Layouts => Parse<TableLayout[]>(LayoutsJson)!;

    public ImportProgress? Progress => Parse<ImportProgress>(ProgressJson);

    public static string? ToJson(object? value) =>
        value is null ? null : JsonSerializer.Serialize(value, JsonSerializerOptions.Web);

    public ImportStatus ToStatus() => new()
    {
        Id = Id,
        State = State,
        Files = Files,
        Options = Options,
        CreatedBy = CreatedBy,
        CreatedAt = CreatedAt,
        FilesExpireAt = FilesExpireAt,
        ProcessedEvents = Progress?.Events.Events ?? 0,
        TotalEvents = Progress?.TotalEvents ?? 0,
        Error = Error,
        CanUndo = UndoConflict is null,
        Undo = Undo,
        Report = Parse<ImportReport>(ReportJson),
        TrainingPending = TrainingPending,
    };

    private static T? Parse<T>(string? json) =>
        JsonSerializer.Deserialize<T>(json ?? "null", JsonSerializerOptions.Web);
}

/// <summary>The checkpoint of a running import.</summary>
/// <param name="Fingerprint">Identifies the events. If the files are read differently, the import starts over.</param>
/// <param name="TotalEvents">The number of events in the files.</param>
/// <param name="Products">The outcomes of the catalogue.</param>
/// <param name="Events">The outcomes of the finished batches.</param>
/// <param name="Batches">The number of finished batches.</param>
internal sealed record ImportProgress(string Fingerprint, int TotalEvents, Tally Products, Tally Events, int Batches);

/// <summary>The result of reading or running an import.</summary>
internal sealed record ImportOutcome(
    string State, ImportPreview? Preview = null, ImportReport? Report = null, string? Error = null);
