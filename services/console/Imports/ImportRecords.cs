using System.Text.Json.Nodes;

namespace Ecom.Console.Imports;

public sealed record FileImport(
    Guid Id,
    string State,
    IReadOnlyList<ImportFile> Files,
    JsonObject Options,
    string CreatedBy,
    DateTimeOffset CreatedAt,
    DateTimeOffset? FilesExpireAt,
    int ProcessedEvents,
    int TotalEvents,
    string? Error,
    ImportPreview? Preview,
    ImportReport? Report,
    bool TrainingPending,
    bool CanUndo,
    ImportUndo? Undo)
{
    public string Title => Files.Count > 2
        ? $"{Files[0].Name} and {Files.Count - 1} more files"
        : string.Join(" and ", Files.Select(file => file.Name));
}

public sealed record ImportFile(string Name, long Size, long Received, DateTimeOffset ModifiedAt);

public sealed record ImportPreview(
    IReadOnlyList<ImportQuestion> Questions, IReadOnlyList<ImportTable> Tables, IReadOnlyList<string> Summary);

public sealed record ImportQuestion(
    string Id,
    string Text,
    IReadOnlyList<string> Choices,
    IReadOnlyDictionary<string, string> Labels,
    string? Suggested);

public sealed record ImportTable(
    string Name,
    string Holds,
    string? RecognisedAs,
    IReadOnlyList<ImportColumn> Columns,
    IReadOnlyList<ImportField> Fields);

public sealed record ImportColumn(string Name, IReadOnlyList<string> Examples, IReadOnlyList<string> Fields);

public sealed record ImportField(string Label, string? Column, string AnswerId, IReadOnlyList<string>? Choices);

public sealed record ImportReport(
    int Rows,
    int Sales,
    decimal Revenue,
    int Refunds,
    decimal Refunded,
    string? Currency,
    int Customers,
    int Products,
    int UnchangedProducts,
    IReadOnlyDictionary<string, int> RejectedProducts,
    int Rejected,
    int KeptBack,
    int DuplicateLinesInFile,
    int ChangedSince,
    ImportTally Tally,
    ImportSums? Sums,
    IReadOnlyList<ImportMonth> Months,
    ImportProof? Proof);

public sealed record ImportSums(
    decimal Units,
    decimal Goods,
    decimal Discounts,
    decimal Shipping,
    decimal Fees,
    decimal Tax,
    decimal IncludedTax,
    decimal Unexplained,
    decimal Total);

public sealed record ImportMonth(DateOnly Month, int Orders, decimal Total);

public sealed record ImportProof(string Verdict, string Summary, IReadOnlyList<ImportQuestion> Warnings);

public sealed record ImportUndo(int Orders, int Products, int Skipped, string Kept);

public sealed record ImportTally(
    int AcceptedEvents, int DuplicateEvents, IReadOnlyDictionary<string, int> RejectedEvents);
