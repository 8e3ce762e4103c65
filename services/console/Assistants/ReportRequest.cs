using Ecom.Console.Api;

namespace Ecom.Console.Assistants;

/// <summary>The address of a report, and the fields of it that an assistant may see.</summary>
/// <param name="Service">The name of the service.</param>
/// <param name="Path">The escaped path and query.</param>
/// <param name="Fields">Fields of the response, or of each row if it is a list, separated by spaces.</param>
internal sealed record ReportRequest(string Service, string Path, string Fields)
{
    public const int DefaultRows = 20;
    public const int MaxRows = 200;
    public const string LimitText = "The number of rows, from 1 to 200.";
    public const string OffsetText = "The number of rows to skip. Pass a result's nextOffset to continue it.";
    public const string FromText = "The first day as YYYY-MM-DD. By default, the period has 30 days.";
    public const string ToText = "The last day as YYYY-MM-DD, inclusive. The default is today.";

    /// <summary>The offset of the page after the requested one.</summary>
    public long NextOffset { get; private init; }

    /// <summary>Adds a query parameter, unless its value is null or empty.</summary>
    public ReportRequest With(string name, object? value) => this with { Path = Resource.AddQuery(Path, name, value) };

    public ReportRequest Page(int limit, int offset) => limit is < 1 or > MaxRows || offset < 0
        ? throw ToolErrors.Invalid($"limit must be from 1 to {MaxRows}, and offset must not be negative.")
        : With("limit", limit).With("cursor", offset > 0 ? offset : null) with { NextOffset = (long)offset + limit };
}
