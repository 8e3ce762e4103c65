using System.Text.Json;
using Ecom.ServiceDefaults.Cleaning;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Fraud.Endpoints;

/// <summary>A body of <c>POST /v1/assess</c>, whose fields may bear the names that ingestion has for them.</summary>
/// <remarks>
/// A misspelt field switches rules off and nobody notices, so what is not understood is named. Of a field that comes
/// under several names the one of this service counts.
/// </remarks>
internal sealed record AssessBody
{
    private const string Goods = "goods";

    private static readonly SentFields _fields = new(
        typeof(AssessRequest), ("userId", "customerId"), ("merchantId", "terminalId"), ("timestamp", "attemptedAt"));

    private static readonly SentFields _productFields = new(typeof(AssessedProduct), ("sku", "productId"));

    // By what a broken page writes into one of these, all its visitors would be one person.
    private static readonly HashSet<string> _identifying =
    [
        "paymentId", "orderId", "customerId", "anonymousId", "deviceId", "sessionId", "terminalId", "cardFingerprint",
        "billingAddress", "shippingAddress", "ip",
    ];

    /// <summary>What is asked; null if a field cannot be read.</summary>
    public AssessRequest? Request { get; private init; }

    /// <summary>The fields that changed nothing, as they were written.</summary>
    public required IReadOnlyList<string> Ignored { get; init; }

    /// <summary>What cannot be read, by field; empty if nothing.</summary>
    public Dictionary<string, string[]> Problems { get; private init; } = [];

    /// <summary>Reads a JSON object.</summary>
    public static AssessBody Of(JsonElement body, JsonSerializerOptions json)
    {
        var ignored = new List<string>();
        var known = _fields.Read(body, ignored.Add, IsNothing);
        if (known.TryGetValue(Goods, out var goods) && goods.ValueKind == JsonValueKind.Array)
        {
            known[Goods] = Named(goods, ignored, json);
        }

        try
        {
            var request = JsonSerializer.SerializeToElement(known, json).Deserialize<AssessRequest>(json);
            return new AssessBody { Request = request, Ignored = ignored };
        }
        catch (JsonException error)
        {
            // "$.goods[0].quantity" is a matter of the goods.
            var name = error.Path?.Split('.', '[') is [_, var field, ..] ? field : "$";
            return new AssessBody
            {
                Ignored = ignored,
                Problems = new() { [name] = [Wanted(_fields.TypeOf(name))] },
            };
        }
    }

    private static JsonElement Named(JsonElement goods, List<string> ignored, JsonSerializerOptions json)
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

    private static bool IsNothing(string name, JsonElement value)
    {
        try
        {
            // The first release answered whatever stood here.
            if (name == "emailDomain" && value.ValueKind != JsonValueKind.Null)
            {
                return Uri.CheckHostName(Text(value)) != UriHostNameType.Dns;
            }

            return _identifying.Contains(name) && Text(value) is { Length: <= CleanText.LongestId } text
                && (Placeholders.Contains(text) || name switch
                {
                    "customerId" or "anonymousId" => Placeholders.IsGuest(text) || Placeholders.IsNumberOfGuest(text),
                    "cardFingerprint" => PersonalData.IsMaskedCard(text),
                    "ip" => PersonalData.IsOwnMachine(text),
                    _ => false,
                });
        }
        catch (InvalidOperationException)
        {
            // Half of a surrogate pair: the reader of the request names it.
            return false;
        }
    }

    private static string? Text(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => CleanText.Clean(value.GetString()),
        JsonValueKind.Number => CleanText.Number(value),
        _ => null,
    };

    private static string Wanted(Type? type) =>
        type == typeof(long?) ? "Must be a whole number."
        : type == typeof(bool?) ? "Must be true or false."
        : type == typeof(DateTimeOffset?) ? "Must be an instant, such as 2026-05-18T09:30:00Z."
        : type == typeof(IReadOnlyList<AssessedProduct>) ? AssessedProduct.Wanted
        : "Must be a text without control characters.";
}
