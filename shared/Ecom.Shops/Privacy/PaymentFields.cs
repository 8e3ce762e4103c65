using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ecom.Shops.Cleaning;

namespace Ecom.Shops.Privacy;

/// <summary>Reads the shop's own fields of a payment, in the same way for events and for assessments.</summary>
public static partial class PaymentFields
{
    /// <summary>The maximum number of fields.</summary>
    public const int MaxCount = 20;

    /// <summary>The maximum number of characters in a value.</summary>
    public const int MaxLength = 200;

    /// <summary>The error for a name that <see cref="IsName"/> rejects.</summary>
    public const string NameRequirement =
        "The name must have 1 to 40 letters from A to Z, digits, '_' and '-', with a letter first.";

    /// <summary>Returns whether a text can be the name of a field. Names are stored in lower case.</summary>
    public static bool IsName([NotNullWhen(true)] string? name) => name is not null && Name().IsMatch(name);

    /// <summary>Returns the valid fields as text, with personal values hashed, or null if there are none.</summary>
    /// <param name="sent">The value of <c>fields</c>, or undefined if it is absent.</param>
    /// <param name="personal">Computes the hashes.</param>
    /// <param name="ignore">Receives the path of each field that is left out, and the reason.</param>
    public static IReadOnlyDictionary<string, string>? Read(
        JsonElement sent, PersonalData personal, Action<string, string> ignore)
    {
        if (sent.ValueKind != JsonValueKind.Object)
        {
            if (sent.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null))
            {
                ignore("fields", "Must be an object, such as {\"coupon\": \"WELCOME10\"}.");
            }

            return null;
        }

        var fields = new Dictionary<string, string>();
        foreach (var field in sent.EnumerateObject())
        {
            try
            {
                if (Add(fields, field, personal) is { } problem)
                {
                    var name = CleanText.Truncate(CleanText.Clean(field.Name) ?? "", CleanText.MaxIdLength);
                    ignore($"fields.{PersonalValues.Hashed(name, personal)}", problem);
                }
            }
            catch (InvalidOperationException)
            {
                ignore("fields", "A name or value is not valid Unicode.");
            }
        }

        return fields.Count == 0 ? null : fields;
    }

    // Returns the reason if the field is left out. Null and blank values are simply absent.
    private static string? Add(Dictionary<string, string> fields, JsonProperty field, PersonalData personal)
    {
        var text = field.Value.ValueKind switch
        {
            JsonValueKind.String => CleanText.Clean(field.Value.GetString()),
            JsonValueKind.Number => CleanText.FormatNumber(field.Value),
            JsonValueKind.Null => null,
            _ => field.Value.GetRawText(),
        };
        return text is null ? null
            : !IsName(field.Name) ? NameRequirement
            : field.Value.ValueKind is JsonValueKind.Object or JsonValueKind.Array
                ? "Must be a text, a number, true or false."
            : text.Length > MaxLength ? $"At most {MaxLength} characters."
            : fields.Count == MaxCount ? $"A payment can have at most {MaxCount} fields."
            : Protect(field.Name, text, personal) is not { } value ? "The value is personal, so it is not stored."
            : fields.TryAdd(field.Name.ToLowerInvariant(), value) ? null
            : "The field was sent twice.";
    }

    private static string? Protect(string name, string text, PersonalData personal) =>
        PersonalValues.IsHashed(name, text, personal, out var hashed) ? hashed?.Hash
        : PersonalValues.IsPersonal(name) ? null
        : PersonalValues.Hashed(text, personal);

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9_-]{0,39}\z")]
    private static partial Regex Name();
}
