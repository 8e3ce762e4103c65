using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Endpoints;

/// <summary>Validates the query parameters of list endpoints.</summary>
internal static class ListQuery
{
    private const int LongestPage = 10_000;
    private const int UsualPage = 50;

    /// <summary>Returns the maximum number of rows. A CSV file contains all rows unless a limit is provided.</summary>
    public static int MostRows(string format, int? limit, int usual = UsualPage) =>
        limit ?? (format == CsvFile.Csv ? int.MaxValue : usual);

    /// <returns>The validation problem, or null if the parameters are valid.</returns>
    public static ValidationProblem? ProblemOf(
        IReadOnlyList<string> states, string? state, string format, int skip, int? limit)
    {
        var isRight = skip >= 0 && limit is null or (>= 1 and <= LongestPage) && format is CsvFile.Json or CsvFile.Csv
            && (state is null || states.Contains(state));
        return isRight ? null : TypedResults.ValidationProblem(new Dictionary<string, string[]>
        {
            ["query"] =
            [
                $"limit 1 to {LongestPage}, skip at least 0, format {CsvFile.Json} or {CsvFile.Csv}, state one of "
                    + $"{string.Join(", ", states)}.",
            ],
        });
    }

    /// <returns>The validation problem, or null if the parameters are valid.</returns>
    public static ValidationProblem? ProblemOfPage(string format, int skip, int? limit, int longest) =>
        skip < 0 || limit < 1 || limit > longest
            ? Refused.Because("limit", $"limit must be between 1 and {longest}, skip at least 0.")
        : format is CsvFile.Json or CsvFile.Csv ? null
        : Refused.Because("format", $"{CsvFile.Json} or {CsvFile.Csv}.");

    /// <returns>Null if no category is requested, or if it or a subcategory contains a product.</returns>
    public static async Task<ValidationProblem?> ProblemOfCategoryAsync(
        StockStore catalogue, string? category, CancellationToken cancellation) =>
        category is null || await catalogue.HasCategoryAsync(category, cancellation)
            ? null
            : Refused.Because(
                "category", $"No product is in the category \"{category}\": see GET /v1/demand?by=category.");

    /// <returns>Null if no supplier is requested or the supplier exists.</returns>
    public static async Task<ValidationProblem?> ProblemOfSupplierAsync(
        SupplierStore suppliers, string? supplier, CancellationToken cancellation) =>
        supplier is null || await suppliers.FindAsync(supplier, cancellation) is not null
            ? null
            : Refused.Because("supplier", $"No supplier is called \"{supplier}\": see GET /v1/suppliers.");
}
