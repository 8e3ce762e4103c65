using Ecom.Hosting.Http;
using Ecom.Shops;

namespace Ecom.Forecasting.Api;

/// <summary>Validates the query parameters of list endpoints.</summary>
internal static class ListQuery
{
    private const int MaxPageSize = 10_000;
    private const int DefaultPageSize = 50;

    /// <summary>Returns the maximum number of rows. A CSV file contains all rows unless a limit is provided.</summary>
    public static int MaxRows(string format, int? limit, int defaultSize = DefaultPageSize) =>
        limit ?? (format == CsvFile.Csv ? int.MaxValue : defaultSize);

    /// <summary>Links to the next page and states the total. The last page needs no query to count.</summary>
    public static async Task<IReadOnlyList<T>> PageAsync<T>(
        this OffsetPaging paging, IReadOnlyList<T> rows, int limit, Func<Task<long>> count)
    {
        var isLast = rows.Count < limit && (rows.Count > 0 || paging.Offset == 0);
        paging.SetTotal(isLast ? (long)paging.Offset + rows.Count : await count());
        return paging.Page(rows, limit);
    }

    /// <returns>The validation problem, or null if the parameters are valid.</returns>
    public static FieldErrors? Validate(
        IReadOnlyList<string> states, string? state, string format, int? limit)
    {
        var isPage = limit is null or (>= 1 and <= MaxPageSize);
        var isFormat = format is CsvFile.Json or CsvFile.Csv;
        var isState = state is null || states.Contains(state);
        return isPage && isFormat && isState ? null : (new FieldErrors
        {
            ["query"] =
            [
                $"limit 1 to {MaxPageSize}, format {CsvFile.Json} or {CsvFile.Csv}, state one of "
                    + $"{string.Join(", ", states)}.",
            ],
        });
    }

    /// <returns>The validation problem, or null if the parameters are valid.</returns>
    public static FieldErrors? ValidatePage(string format, int? limit, int maxSize) =>
        limit < 1 || limit > maxSize
            ? ("limit", $"limit must be between 1 and {maxSize}.")
        : format is CsvFile.Json or CsvFile.Csv ? null
        : ("format", $"{CsvFile.Json} or {CsvFile.Csv}.");
}
