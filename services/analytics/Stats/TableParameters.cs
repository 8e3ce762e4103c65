using System.ComponentModel;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Analytics.Stats;

/// <summary>The page and format of a report's rows. A handler takes them with <c>[AsParameters]</c>.</summary>
internal sealed class TableParameters : Paging
{
    private const int DefaultLimit = 50;
    private const int MaxLimit = StatsParameters.MaxLimit;

    [FromQuery(Name = "limit")]
    [Description("The number of rows, at most 10,000. The default is 50 for JSON and all rows for CSV.")]
    public int? Limit { get; init; }

    [FromQuery(Name = "format")]
    [Description("json (the default) or csv. Amounts are minor units in JSON and major units in CSV.")]
    public string? Format { get; init; }

    public bool IsCsv => Format switch
    {
        CsvFile.Csv => true,
        null or CsvFile.Json => false,
        _ => throw new BadHttpRequestException("format must be json or csv."),
    };

    public int Offset => (int?)ParseCursor(int.MaxValue) ?? 0;

    public int Size => Limit is < 1 or > MaxLimit
        ? throw new BadHttpRequestException($"limit must be between 1 and {MaxLimit}.")
        : Limit ?? (IsCsv ? StatsTable.MaxRows : DefaultLimit);

    /// <summary>Returns the requested page of all rows, and sets the paging headers.</summary>
    public IReadOnlyList<T> Page<T>(IReadOnlyList<T> rows)
    {
        SetHeaders(rows.Count);
        return [.. rows.Skip(Offset).Take(Size)];
    }

    /// <summary>States the number of rows, and links to the next page if there is one.</summary>
    public void SetHeaders(long total)
    {
        if (IsCsv && Limit is null && total > Size)
        {
            throw new BadHttpRequestException($"A CSV file can have {Size} rows, and this one would have {total}. "
                + "Add a filter, or download it in parts with limit and cursor.");
        }

        SetTotal(total);
        if (Offset < total - Size)
        {
            LinkNext(Offset + Size);
        }
    }
}
