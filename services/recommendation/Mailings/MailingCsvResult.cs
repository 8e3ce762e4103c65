using System.Globalization;
using System.Text;
using System.Text.Json;
using Ecom.Hosting.Http;
using Ecom.Recommendation.Serving;
using Ecom.Shops.Tables;
using Column = (string Header, System.Func<Ecom.Api.Recommendation.RecommendedProduct, string?> Value);

namespace Ecom.Recommendation.Mailings;

/// <summary>Streams a mailing as CSV, with one row per customer and a set of columns for each product.</summary>
internal sealed class MailingCsvResult(IAsyncEnumerable<MailingRow> rows, int count, IEnumerable<string> attributes)
    : IResult
{
    private const int BufferSize = 16 * 1024;

    private readonly Column[] _columns =
    [
        ("Id", item => item.ProductId),
        ("Name", item => item.GroupName ?? item.Name),
        ("Price", FormatPrice),
        ("Currency", item => item.Price?.Currency),
        ("Url", item => item.Url),
        ("ImageUrl", item => item.ImageUrl),
        ("Brand", item => item.Brand),
        ("Category", item => item.Category),
        ("Reason", item => item.Reason.Text),
        .. attributes.Select(Column (name) => ($"_{name}", item => FormatAttribute(item, name))),
    ];

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var response = httpContext.Response;
        response.ContentType = "text/csv; charset=utf-8";
        response.Headers.ContentDisposition = "attachment; filename=recommendations.csv";

        // Without a byte order mark, spreadsheets read the file in the machine's legacy code page.
        await using var text = new StreamWriter(response.Body, new UTF8Encoding(true), BufferSize, leaveOpen: true);
        var cells = Enumerable.Range(0, count).SelectMany(_ => _columns, (at, column) => (at, column)).ToArray();
        var headers = cells.Select(cell => $"product{cell.at + 1}{cell.column.Header}");
        await text.WriteAsync(FormatLine(["customerId", "status", "recommendationId", .. headers]));
        await foreach (var row in rows)
        {
            var values = cells.Select(cell => cell.at < row.Items.Count ? cell.column.Value(row.Items[cell.at]) : null);
            await text.WriteAsync(FormatLine([row.CustomerId, row.Status, row.RecommendationId, .. values]));
        }
    }

    private static string FormatLine(string?[] fields) => string.Join(',', fields.Select(CsvFile.FormatField)) + "\r\n";

    private static string? FormatAttribute(RecommendedProduct item, string name) =>
        item.Attributes is not { } all || !all.TryGetProperty(name, out var value) ? null
        : value.ValueKind == JsonValueKind.Array ? string.Join(", ", value.EnumerateArray())
        : JsonParameters.GetText(value);

    // A mail template prints the price as it is.
    private static string? FormatPrice(RecommendedProduct item) =>
        item.Price is { } price && (Currencies.MinorDigits(price.Currency) ?? 2) is var digits
            ? (price.Amount / (decimal)Math.Pow(10, digits)).ToString($"F{digits}", CultureInfo.InvariantCulture)
            : null;
}
