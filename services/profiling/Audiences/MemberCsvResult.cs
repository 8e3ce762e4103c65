using System.Text;
using Ecom.Hosting.Http;

namespace Ecom.Profiling.Audiences;

/// <summary>Streams audience members as a CSV file for spreadsheets.</summary>
/// <param name="members">The members.</param>
/// <param name="hasProducts">Whether to include a product to offer for each member.</param>
/// <param name="unit">The number of minor units in one unit of the amounts.</param>
internal sealed class MemberCsvResult(IAsyncEnumerable<AudienceMember> members, bool hasProducts, decimal unit)
    : IResult
{
    private readonly (string Header, Func<AudienceMember, object?> Value)[] _columns =
    [
        ("customerId", member => member.CustomerId),
        ("enteredAt", member => member.EnteredAt),
        ("country", member => member.Country),
        ("region", member => member.Region),
        ("city", member => member.City),
        ("gender", member => member.Gender),
        ("birthYear", member => member.BirthYear),
        ("segment", member => member.Segment),
        ("orders", member => member.Orders),
        ("spent", member => member.Spent / unit),
        ("lastOrderAt", member => member.LastOrderAt),
        ("lastSeenAt", member => member.LastSeenAt),
    ];

    private static readonly (string Header, Func<AudienceMember, object?> Value)[] _productColumns =
    [
        ("productId", member => member.NextProduct?.ProductId),
        ("product", member => member.NextProduct?.Name),
        ("recommendationId", member => member.NextProduct?.RecommendationId),
    ];

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Response.ContentType = "text/csv; charset=utf-8";
        httpContext.Response.Headers.ContentDisposition = "attachment; filename=audience.csv";

        var columns = hasProducts ? [.. _columns, .. _productColumns] : _columns;

        // Without a byte order mark, spreadsheets read the file in the machine's legacy code page.
        await using var text = new StreamWriter(httpContext.Response.Body, new UTF8Encoding(true), leaveOpen: true);
        await text.WriteAsync(string.Join(',', columns.Select(column => column.Header)) + "\r\n");
        await foreach (var member in members.WithCancellation(httpContext.RequestAborted))
        {
            var fields = columns.Select(column => CsvFile.FormatField(column.Value(member)));
            await text.WriteAsync(string.Join(',', fields) + "\r\n");
        }
    }
}
