using System.Text.Json;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Fraud.Screening;

/// <summary>The parsed body of <c>POST /v1/assess</c>. Fields may also use the ingestion service's names.</summary>
/// <remarks>
/// An unknown name is a fault of the program, and would silently disable rules, so it is an error. An unusable optional
/// value can come from the buyer, so it is left out. If a field has several names, this service's takes precedence.
/// </remarks>
internal sealed class AssessBody
{
    private const string Goods = "goods";
    private const int MaxUnknownNames = 20;

    private static readonly string[] _required = ["paymentId", "amount", "currency"];

    private static readonly JsonFieldReader _fields = new(
        typeof(AssessRequest), ("userId", "customerId"), ("merchantId", "terminalId"), ("timestamp", "attemptedAt"));

    private static readonly JsonFieldReader _productFields = new(typeof(AssessedProduct), ("sku", "productId"));

    // A placeholder that a faulty page writes into one of these fields would make all its visitors one person.
    private static readonly HashSet<string> _identifying =
    [
        "paymentId", "orderId", "customerId", "anonymousId", "deviceId", "sessionId", "terminalId", "cardFingerprint",
        "billingAddress", "shippingAddress", "ip",
    ];

    private readonly List<string> _ignored = [];
    private readonly Dictionary<string, string> _sentNames = [];
    private readonly JsonSerializerOptions _json;
    private readonly Dictionary<string, JsonElement> _known;
    private readonly JsonElement? _ownFields;

    private AssessBody(JsonElement body, JsonSerializerOptions json)
    {
        _json = json;
        _known = _fields.Read(body, name => RejectName(_fields, "", name), _ignored.Add, IsPlaceholder, _sentNames);
        _ownFields = _known.Remove("fields", out var own) ? own : null;
        if (_known.TryGetValue(Goods, out var goods) && goods.ValueKind == JsonValueKind.Array)
        {
            _known[Goods] = JsonSerializer.SerializeToElement(ReadGoods(goods), json);
        }

        // Cloudflare gives visitors from Tor this code in place of a country.
        if (_known.TryGetValue("ipCountry", out var country) && country.GetRawText() is "\"T1\"" or "\"t1\"")
        {
            _known.TryAdd("ipIsProxy", JsonSerializer.SerializeToElement(true));
        }

        Request = Deserialize();
    }

    /// <summary>The request, without the fields that cannot be used.</summary>
    public AssessRequest Request { get; private set; }

    /// <summary>The fields that were left out, by the names under which they were sent.</summary>
    public IEnumerable<string> Ignored => _ignored.Distinct();

    /// <summary>The errors that prevent a decision, by field. Empty if there are none.</summary>
    public FieldErrors Problems { get; } = [];

    /// <summary>Parses a JSON object.</summary>
    public static AssessBody Parse(JsonElement body, JsonSerializerOptions json) => new(body, json);

    /// <summary>Leaves out invalid optional fields, and converts the amount at the shop's rate if needed.</summary>
    public void Validate(Shop shop, PersonalData personal, DateTimeOffset now)
    {
        var invalid = Request.Validate(personal, now);
        foreach (var (name, problems) in invalid)
        {
            Reject(name, problems[0]);
        }

        Request = invalid.Count > 0 ? Deserialize() : Request;
        if (Request is not { BaseAmount: null, Currency: { } currency })
        {
            return;
        }

        if ((Request.Amount == 0 ? 0 : shop.FindMinorRate(currency, Request.AttemptedAt ?? now)) is { } rate)
        {
            Request = Request with { BaseAmount = long.CreateSaturating(decimal.Round((Request.Amount ?? 0) * rate)) };
        }
        else
        {
            Problems["baseAmount"] =
                [$"Send the amount in {shop.BaseCurrency}, or add a rate for {currency} to the shop's settings."];
        }
    }

    private void Reject(string name, string problem)
    {
        _known.Remove(name);
        if (_required.Contains(name))
        {
            Problems.TryAdd(name, [problem]);
        }
        else
        {
            _ignored.Add(_sentNames.GetValueOrDefault(name, name));
        }
    }

    private void RejectName(JsonFieldReader reader, string path, string sent)
    {
        if (Problems.Count < MaxUnknownNames)
        {
            var name = CleanText.Truncate(sent, CleanText.MaxIdLength);
            var hint = reader.FindNearest(name) is { } nearest
                ? $"Did you mean '{nearest}'?"
                : "Send your own data in 'fields'.";
            Problems.TryAdd(path + name, [$"Unknown field. {hint}"]);
        }
    }

    private AssessRequest Deserialize()
    {
        if (TryConvert(_known, typeof(AssessRequest)) is not AssessRequest request)
        {
            foreach (var (name, value) in _known.ToArray())
            {
                if (_fields.GetFieldType(name) is { } type && TryConvert(value, type) is null)
                {
                    Reject(name, GetTypeError(type));
                }
            }

            request = JsonSerializer.SerializeToElement(_known, _json).Deserialize<AssessRequest>(_json)!;
        }

        return request with { Fields = _ownFields };
    }

    private List<AssessedProduct> ReadGoods(JsonElement goods)
    {
        var products = new List<AssessedProduct>();
        foreach (var (index, line) in goods.EnumerateArray().Index())
        {
            var path = $"{Goods}[{index}]";
            var fields = line.ValueKind == JsonValueKind.Object && index < AssessedProduct.MaxCount
                ? _productFields.Read(
                    line, name => RejectName(_productFields, $"{path}.", name), name => _ignored.Add($"{path}.{name}"))
                : [];
            if (TryConvert(fields, typeof(AssessedProduct)) is AssessedProduct product && product.IsValid())
            {
                products.Add(product);
            }
            else
            {
                _ignored.Add(path);
            }
        }

        return products;
    }

    private object? TryConvert<T>(T value, Type type)
    {
        try
        {
            return JsonSerializer.SerializeToElement(value, _json).Deserialize(type, _json);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private static bool IsPlaceholder(string name, JsonElement value)
    {
        try
        {
            switch (value.ValueKind == JsonValueKind.Null ? null : name)
            {
                case "emailDomain":
                    return Uri.CheckHostName(GetText(value)) != UriHostNameType.Dns;
                case "phone":
                    return value.ValueKind is not (JsonValueKind.String or JsonValueKind.Number)
                        || value.ToString().Any(char.IsControl);
            }

            return _identifying.Contains(name) && GetText(value) is { Length: <= CleanText.MaxIdLength } text
                && (Placeholders.Contains(text) || name switch
                {
                    "customerId" or "anonymousId" => Placeholders.IsGuest(text) || Placeholders.IsGuestNumber(text),
                    "ip" => PersonalData.IsLocalAddress(text) || PersonalData.IsPrivateAddress(text),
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
        type == typeof(long?) ? "Must be a whole number." : "Must be a text without control characters.";
}
