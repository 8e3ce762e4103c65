using System.Text.Json;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Fraud.Screening;

/// <summary>The parsed body of <c>POST /v1/assess</c>. Fields may also use the ingestion service's names.</summary>
/// <remarks>
/// Unknown fields are reported, because a misspelt field would silently disable rules. If a field is sent under several
/// names, this service's name takes precedence.
/// </remarks>
internal sealed record AssessBody
{
    private const string Goods = "goods";

    private static readonly JsonFieldReader _fields = new(
        typeof(AssessRequest), ("userId", "customerId"), ("merchantId", "terminalId"), ("timestamp", "attemptedAt"));

    private static readonly JsonFieldReader _productFields = new(typeof(AssessedProduct), ("sku", "productId"));

    // A placeholder that a faulty page writes into one of these fields would make all its visitors one person.
    private static readonly HashSet<string> _identifying =
    [
        "paymentId", "orderId", "customerId", "anonymousId", "deviceId", "sessionId", "terminalId", "cardFingerprint",
        "billingAddress", "shippingAddress", "ip",
    ];

    /// <summary>The request, or null if a field could not be parsed.</summary>
    public AssessRequest? Request { get; private init; }

    /// <summary>The names of the ignored fields, as they were sent.</summary>
    public required IReadOnlyList<string> Ignored { get; init; }

    /// <summary>The parse errors by field. Empty if there are none.</summary>
    public Dictionary<string, string[]> Problems { get; private init; } = [];

    /// <summary>Parses a JSON object.</summary>
    public static AssessBody Parse(JsonElement body, JsonSerializerOptions json)
    {
        var ignored = new List<string>();
        var known = _fields.Read(body, ignored.Add, IsPlaceholder);
        if (known.TryGetValue(Goods, out var goods) && goods.ValueKind == JsonValueKind.Array)
        {
            known[Goods] = NormalizeGoods(goods, ignored, json);
        }

        // The shop's fields are read separately, because an invalid one must not fail the request.
        var hasFields = known.Remove("fields", out var fields);
        try
        {
            var request = JsonSerializer.SerializeToElement(known, json).Deserialize<AssessRequest>(json);
            request = hasFields ? request! with { Fields = fields } : request;
            return new AssessBody { Request = request, Ignored = ignored };
        }
        catch (JsonException error)
        {
            // An error at "$.goods[0].quantity" is reported for the goods field.
            var name = error.Path?.Split('.', '[') is [_, var field, ..] ? field : "$";
            return new AssessBody
            {
                Ignored = ignored,
                Problems = new() { [name] = [GetTypeError(_fields.GetFieldType(name))] },
            };
        }
    }

    private static JsonElement NormalizeGoods(JsonElement goods, List<string> ignored, JsonSerializerOptions json)
    {
        var unknown = new HashSet<string>();
        object[] products =
        [
            .. goods.EnumerateArray().Select(object (product) => product.ValueKind == JsonValueKind.Object
                ? _productFields.Read(product, name => unknown.Add($"{Goods}[].{name}"))
                : product),
        ];
        ignored.AddRange(unknown);
        return JsonSerializer.SerializeToElement(products, json);
    }

    private static bool IsPlaceholder(string name, JsonElement value)
    {
        try
        {
            // The first release accepted any value here, so an invalid one is ignored, not rejected.
            switch (value.ValueKind == JsonValueKind.Null ? null : name)
            {
                case "emailDomain":
                    return Uri.CheckHostName(GetText(value)) != UriHostNameType.Dns;
                case "phone":
                    return value.ValueKind is not (JsonValueKind.String or JsonValueKind.Number)
                        || value.ToString().Any(char.IsControl);
                case "ipIsProxy" or "emailIsDisposable":
                    return value.ValueKind is not (JsonValueKind.True or JsonValueKind.False);
            }

            return _identifying.Contains(name) && GetText(value) is { Length: <= CleanText.MaxIdLength } text
                && (Placeholders.Contains(text) || name switch
                {
                    "customerId" or "anonymousId" => Placeholders.IsGuest(text) || Placeholders.IsGuestNumber(text),
                    "cardFingerprint" => PersonalData.IsMaskedCard(text),
                    "ip" => PersonalData.IsLocalAddress(text),
                    _ => false,
                });
        }
        catch (InvalidOperationException)
        {
            // An unpaired surrogate, which is reported when the request is deserialized.
            return false;
        }
    }

    private static string? GetText(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => CleanText.Clean(value.GetString()),
        JsonValueKind.Number => CleanText.FormatNumber(value),
        _ => null,
    };

    private static string GetTypeError(Type? type) =>
        type == typeof(long?) ? "Must be a whole number."
        : type == typeof(bool?) ? "Must be true or false."
        : type == typeof(DateTimeOffset?) ? "Must be an instant, such as 2026-05-18T09:30:00Z."
        : type == typeof(IReadOnlyList<AssessedProduct>) ? AssessedProduct.Requirement
        : "Must be a text without control characters.";
}
