using System.Globalization;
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

    public Task ExecuteAsync(HttpContext httpContext) => CsvFile.WriteAsync(
        httpContext,
        "recommendations",
        rows,
        [
            ("customerId", row => row.CustomerId), ("status", row => row.Status),
            ("recommendationId", row => row.RecommendationId),
            .. Enumerable.Range(0, count).SelectMany(_ => _columns, (string, Func<MailingRow, object?>) (at, column) =>
                ($"product{at + 1}{column.Header}", row => at < row.Items.Count ? column.Value(row.Items[at]) : null)),
        ]);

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
