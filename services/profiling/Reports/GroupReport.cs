using Ecom.Hosting.Http;
using Ecom.Shops;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Reports;

/// <summary>The report that groups customers by age, gender, location, segment, orders or spend.</summary>
internal static class GroupReport
{
    private const int MaxGroupings = 3;
    private const int MaxLimit = 100_000;

    public static async Task<Results<Ok<IReadOnlyList<CustomerGroup>>, ValidationProblem, FileContentHttpResult>>
        GetAsync(
            GroupStore groups,
            [AsParameters] OffsetPaging paging,
            CancellationToken cancellation,
            string by = "age,gender",
            int limit = 1_000,
            string format = CsvFile.Json)
    {
        string[] names = [.. by.Split(',', StringSplitOptions.TrimEntries).Distinct()];
        if (names.Length > MaxGroupings || names.Except(Grouping.Names).Any()
            || limit is < 1 or > MaxLimit || format is not (CsvFile.Json or CsvFile.Csv))
        {
            return ApiErrors.Invalid(new FieldErrors
            {
                ["query"] =
                [
                    $"by up to {MaxGroupings} of {string.Join(", ", Grouping.Names)}, separated by commas; "
                        + $"limit 1 to {MaxLimit}; format json or csv.",
                ],
            });
        }

        var rows = paging.Page(await groups.ReadAsync(names, paging.Offset, limit, cancellation), limit);
        return format == CsvFile.Json
            ? TypedResults.Ok(rows)
            : CsvFile.Create(
                "groups",
                rows,
                [
                    .. names.Select(name => (name, (Func<CustomerGroup, object?>)(row => row.Group[name] ?? ""))),
                    ("customers", row => row.Customers),
                    ("buyers", row => row.Buyers),
                    ("total orders", row => row.Orders),
                    ("total spent", row => row.Spent),
                ]);
    }
}
