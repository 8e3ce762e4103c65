using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.Import.Sending;

/// <summary>An import and its progress.</summary>
public sealed record ImportStatus
{
    public required Guid Id { get; init; }

    /// <summary>
    /// "uploading", "reading", "needs-input", "ready", "importing", "completed", "failed", "cancelled", "undoing" or
    /// "undone".
    /// </summary>
    public required string State { get; init; }

    public required IReadOnlyList<UploadedFile> Files { get; init; }

    public required ImportOptions Options { get; init; }

    /// <summary>A person's e-mail address, or the name of a key.</summary>
    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>When the files are deleted unless the import is running. Null if they have been deleted.</summary>
    public DateTimeOffset? FilesExpireAt { get; init; }

    /// <summary>The number of events that have been processed.</summary>
    public int ProcessedEvents { get; init; }

    /// <summary>The number of events in the files, or 0 until the running import has read them.</summary>
    public int TotalEvents { get; init; }

    /// <summary>Why the import failed or was cancelled.</summary>
    public string? Error { get; init; }

    /// <summary>How the files are read. It is deleted together with the files, and lists omit it.</summary>
    public ImportPreview? Preview { get; init; }

    /// <summary>The totals of the preview, or the result once the import is completed.</summary>
    public ImportReport? Report { get; init; }

    /// <summary>Whether the import has ended and can be undone.</summary>
    public bool CanUndo { get; init; }

    /// <summary>What has been undone so far; null unless that was requested.</summary>
    public UndoResult? Undo { get; init; }

    /// <summary>Whether the first training has yet to be requested from the services.</summary>
    public bool TrainingPending { get; init; }
}

/// <summary>The values of <see cref="ImportStatus.State"/>.</summary>
public static class ImportStates
{
    public const string Uploading = "uploading";
    public const string Reading = "reading";
    public const string NeedsInput = "needs-input";
    public const string Ready = "ready";
    public const string Importing = "importing";
    public const string Completed = "completed";
    public const string Failed = "failed";
    public const string Cancelled = "cancelled";
    public const string Undoing = "undoing";
    public const string Undone = "undone";
}

/// <summary>The effect of undoing an import.</summary>
/// <param name="Orders">The orders and credit notes that were removed or restored.</param>
/// <param name="Products">The products that were taken off sale or restored.</param>
/// <param name="Skipped">The orders that could not be changed, because they were erased or have left the log.</param>
public sealed record UndoResult(int Orders = 0, int Products = 0, int Skipped = 0)
{
    /// <summary>What undoing leaves in place.</summary>
    public string Kept { get; } = "Customers' details and consents, payments, visits and trained models are kept. "
        + "So are the orders that another import or source also reported.";

    /// <summary>The other imports that have some of its orders, which therefore stay.</summary>
    public IReadOnlyList<Guid> OtherImports { get; init; } = [];
}

/// <summary>A file of an import.</summary>
/// <param name="Name">The file name.</param>
/// <param name="Size">The size in bytes.</param>
/// <param name="Received">The number of bytes stored so far, which is the offset at which to continue.</param>
/// <param name="ModifiedAt">When the file was last written.</param>
public sealed record UploadedFile(string Name, long Size, long Received, DateTimeOffset ModifiedAt);

/// <summary>How the files of an import are read.</summary>
/// <param name="Questions">The questions that must be answered before the import can start.</param>
/// <param name="Tables">The mapping of each file or sheet.</param>
/// <param name="Summary">What the files contain, as lines of text.</param>
public sealed record ImportPreview(
    IReadOnlyList<FormatPrompt> Questions, IReadOnlyList<TablePreview> Tables, IReadOnlyList<string> Summary)
{
    /// <summary>A few orders and the best sellers, read with the suggested answers to any open questions.</summary>
    public ReadingSample? Sample { get; init; }
}

/// <summary>The mapping of a file or sheet.</summary>
/// <param name="Name">The name of the file or sheet.</param>
/// <param name="Holds">"orders", "products", "customers", "payments" or "events".</param>
/// <param name="RecognisedAs">The title of the built-in or saved mapping. Null if the mapping is a proposal.</param>
/// <param name="Columns">The columns. E-mail addresses and phone numbers in their examples are masked.</param>
/// <param name="Fields">The fields to which columns can be assigned.</param>
public sealed record TablePreview(
    string Name,
    string Holds,
    string? RecognisedAs,
    IReadOnlyList<ProposedColumn> Columns,
    IReadOnlyList<ProposedField> Fields)
{
    /// <summary>The few choices to confirm. A known export has none.</summary>
    public IReadOnlyList<StepField> Step { get; init; } = [];
}

/// <summary>A row that was rejected, or held back with the rest of its order.</summary>
/// <param name="Table">The number of its file or sheet, starting at 0.</param>
/// <param name="TableName">The name of its file or sheet.</param>
/// <param name="Line">The line number.</param>
/// <param name="Reason">What is wrong with the row.</param>
public sealed record RejectedRow(int Table, string TableName, int Line, string Reason);

/// <summary>A mapping that is applied to every later file with the same columns.</summary>
public sealed record SavedMapping
{
    public required string Id { get; init; }

    /// <summary>The file or sheet for which it was saved.</summary>
    public required string TableName { get; init; }

    public required string SavedBy { get; init; }

    public required DateTimeOffset SavedAt { get; init; }

    /// <summary>The mapping, in the format of a mapping file.</summary>
    public required JsonElement Mapping { get; init; }
}
