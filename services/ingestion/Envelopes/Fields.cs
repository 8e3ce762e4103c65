using System.Text.Json;
using Ecom.Ingestion.Cleaning;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Envelopes;

/// <summary>
/// Reads typed, cleaned values from a JSON object in an event. The first error in the event, or in a line with its own
/// errors, is recorded and reading continues, so a mapping checks for errors only once at the end.
/// </summary>
/// <param name="element">The object, or undefined if it is absent.</param>
/// <param name="path">JSON path of the object inside the event.</param>
/// <param name="errors">Collects the errors.</param>
/// <param name="lenient">
/// Whether the values are only descriptive. An unreadable one is then returned as null and reported as ignored instead
/// of rejecting the event.
/// </param>
/// <param name="unsigned">Whether numbers are read as absolute values.</param>
internal sealed class Fields(
    JsonElement element, string path, EventErrors errors, bool lenient = false, bool unsigned = false)
{
    public string Path => path;

    public EventErrors Errors => errors;

    /// <summary>The raw JSON object.</summary>
    public JsonElement Element => element;

    /// <summary>
    /// A view of the same object in which unreadable values are ignored instead of rejecting the event.
    /// </summary>
    public Fields Lenient => lenient ? this : new Fields(element, path, errors, lenient: true, unsigned);

    /// <summary>A view of the same object that reads numbers as absolute values.</summary>
    public Fields Unsigned => new(element, path, errors, lenient, unsigned: true);

    public bool IsUnsigned => unsigned;

    /// <summary>Returns whether the field is absent, null or an empty string.</summary>
    public bool IsMissing(string name) => Value(name).ValueKind == JsonValueKind.Undefined;

    /// <summary>Returns whether the field is an object.</summary>
    public bool IsObject(string name) => Value(name).ValueKind == JsonValueKind.Object;

    /// <summary>
    /// Returns the names of the fields that have a value. A name that is not valid text is reported as ignored.
    /// </summary>
    /// <param name="withNulls">Whether to include fields whose value is null.</param>
    public IEnumerable<string> Names(bool withNulls = false)
    {
        if (element.ValueKind != JsonValueKind.Object)
        {
            yield break;
        }

        foreach (var property in element.EnumerateObject().Where(
            property => HasValue(property.Value) || (withNulls && property.Value.ValueKind == JsonValueKind.Null)))
        {
            if (ReadName(property) is { } name)
            {
                yield return name;
            }
            else
            {
                errors.Ignore(new Rejection(Reasons.InvalidText, path, "the name of a field"));
            }
        }
    }

    /// <summary>Returns whether the field is a JSON Boolean.</summary>
    public bool IsFlag(string name) => Value(name).ValueKind is JsonValueKind.True or JsonValueKind.False;

    /// <summary>Returns a nested object, or an empty one if it is absent.</summary>
    public Fields Object(string name)
    {
        var value = Value(name);
        if (value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Undefined))
        {
            Fail(Reasons.NotAnObject, name);
            value = default;
        }

        return new Fields(value, $"{path}.{name}", errors, lenient, unsigned);
    }

    /// <summary>Returns a nested array, or null if it is absent.</summary>
    public JsonElement? Array(string name)
    {
        var value = Value(name);
        if (value.ValueKind is not (JsonValueKind.Array or JsonValueKind.Undefined))
        {
            Fail(Reasons.NotAnArray, name);
        }

        return value.ValueKind == JsonValueKind.Array ? value : null;
    }

    /// <summary>
    /// Returns cleaned text of any length, or null if it is absent. Numbers are accepted because shops send numeric
    /// ids.
    /// </summary>
    public string? Text(string name)
    {
        var value = Value(name);
        switch (value.ValueKind)
        {
            case JsonValueKind.String when ReadString(value) is { } text:
                return CleanText.Clean(text);
            case JsonValueKind.Number:
                return CleanText.FormatNumber(value);
            case JsonValueKind.Undefined:
                return null;
            default:
                Fail(value.ValueKind == JsonValueKind.String ? Reasons.InvalidText : Reasons.NotText, name);
                return null;
        }
    }

    /// <summary>Returns descriptive text truncated to 500 characters, or null if it is absent.</summary>
    public string? Description(string name) =>
        Text(name) is { } text ? CleanText.Truncate(text, CleanText.MaxDescriptionLength) : null;

    /// <summary>Text of 1–100 characters; null if absent.</summary>
    public string? ShortText(string name)
    {
        var text = Text(name);
        if (text is { Length: > CleanText.MaxIdLength })
        {
            Fail(Reasons.IdTooLong, name, $"{text.Length} characters, at most {CleanText.MaxIdLength}");
            return lenient ? null : text;
        }

        return text;
    }

    /// <summary>
    /// Returns an id of 1–100 characters. Returns null if it is absent or a placeholder, which is reported as ignored.
    /// </summary>
    public string? Id(string name)
    {
        var id = ShortText(name);
        return id is null ? IsMissing(name) ? null : Ignore(name)
            : id.Length > CleanText.MaxIdLength ? id
            : Identifying(name, id);
    }

    /// <summary>
    /// Returns a person's id. Returns null if it is absent or a generic guest id, which is reported as ignored.
    /// </summary>
    /// <param name="name">Name of the field.</param>
    /// <param name="hasOtherId">
    /// Whether another id also identifies the person. In that case 0 is treated as a guest id.
    /// </param>
    public string? Person(string name, bool hasOtherId = false) =>
        Id(name) is not { } id ? null
        : Placeholders.IsGuest(id) || (hasOtherId && Placeholders.IsGuestNumber(id)) ? Ignore(name)
        : id;

    /// <summary>
    /// Returns identifying text of any length, such as an address. Returns null if it is absent or a placeholder, which
    /// is reported as ignored.
    /// </summary>
    public string? Identifying(string name) => Text(name) is { } text ? Identifying(name, text) : null;

    private string? Identifying(string name, string text) =>
        text.Length <= CleanText.MaxIdLength && Placeholders.Contains(text) ? Ignore(name) : text;

    private string? Ignore(string name)
    {
        errors.Ignore(new Rejection(Reasons.PlaceholderId, $"{path}.{name}", Reasons.PlaceholderDetail));
        return null;
    }

    /// <summary>Returns a required id, or records an error and returns an empty string.</summary>
    public string RequiredId(string name, string reasonIfMissing)
    {
        var id = Id(name);
        if (id is null && Text(name) is null)
        {
            Fail(reasonIfMissing, name);
        }
        else if (id is null)
        {
            Fail(Reasons.PlaceholderId, name, Reasons.PlaceholderDetail);
        }

        return id ?? "";
    }

    /// <summary>Returns a number, which may be written as text ("12.50"), or null if it is absent.</summary>
    public decimal? Number(string name)
    {
        var value = Value(name);
        switch (value.ValueKind)
        {
            case JsonValueKind.Number when value.TryGetDecimal(out var number):
                return unsigned ? Math.Abs(number) : number;
            case JsonValueKind.String when WrittenNumber.Read(Text(name)) is { } number:
                return unsigned ? Math.Abs(number) : number;
            case JsonValueKind.Undefined:
                return null;
            default:
                Fail(Reasons.NotANumber, name, "digits with a point before the fraction, such as 1234.50");
                return null;
        }
    }

    /// <summary>Returns a 32-bit integer, or null if it is absent.</summary>
    public int? Integer(string name)
    {
        if (Number(name) is not { } number)
        {
            return null;
        }

        if (number != decimal.Truncate(number))
        {
            Fail(Reasons.NotAWholeNumber, name);
            return null;
        }

        if (number is < int.MinValue or > int.MaxValue)
        {
            Fail(Reasons.OutOfRange, name);
            return null;
        }

        return (int)number;
    }

    /// <summary>Returns a Boolean, which may be written as text, 1 or 0, or null if it is absent.</summary>
    public bool? Flag(string name)
    {
        var value = Value(name);
        if (value.ValueKind == JsonValueKind.Undefined)
        {
            return null;
        }

        switch (ToText(value)?.ToLowerInvariant())
        {
            case "true" or "1":
                return true;
            case "false" or "0":
                return false;
            default:
                Fail(Reasons.NotABoolean, name);
                return null;
        }
    }

    /// <summary>A time as <see cref="TimeText"/> reads it; null if absent.</summary>
    public DateTimeOffset? Time(string name)
    {
        var value = Value(name);
        if (value.ValueKind == JsonValueKind.Undefined)
        {
            return null;
        }

        if (value.ValueKind != JsonValueKind.String || !value.TryGetDateTime(out var time))
        {
            if (TimeText.Parse(ToText(value)) is { } other)
            {
                return other;
            }

            Fail(Reasons.TimestampInvalid, name, "not an ISO 8601 time");
            return null;
        }

        return time.Kind == DateTimeKind.Unspecified
            ? new DateTimeOffset(time, TimeSpan.Zero)
            : new DateTimeOffset(time.ToUniversalTime());
    }

    /// <summary>
    /// Returns a two-letter country code, or null if it is absent or unknown. An unknown country never rejects the
    /// event.
    /// </summary>
    public string? Country(string name) => Known(name, Countries.Code(Text(name)), Reasons.CountryUnknown);

    /// <summary>Records that the field <paramref name="name"/> is invalid.</summary>
    public void Fail(string reason, string name, string? detail = null)
    {
        var rejection = new Rejection(reason, $"{path}.{name}", detail);
        if (lenient)
        {
            errors.Ignore(rejection);
        }
        else
        {
            errors.Reject(rejection);
        }
    }

    /// <summary>
    /// Returns the value parsed from the field <paramref name="name"/>. If the field is present but could not be
    /// parsed, it is reported as ignored.
    /// </summary>
    public T? Known<T>(string name, T? parsed, string reason)
        where T : class
    {
        if (parsed is null && !IsMissing(name))
        {
            errors.Ignore(new Rejection(reason, $"{path}.{name}"));
        }

        return parsed;
    }

    /// <summary>Returns a field's raw value, or undefined if it is missing.</summary>
    /// <remarks>Also finds the camel case form of a name, such as "orderId" for "order_id".</remarks>
    public JsonElement Value(string name) =>
        element.ValueKind != JsonValueKind.Object ? default
        : element.TryGetProperty(name, out var value) && HasValue(value) ? value
        : name.Contains('_', StringComparison.Ordinal) && element.TryGetProperty(CamelCase.From(name), out value)
            && HasValue(value) ? value
        : default;

    /// <summary>
    /// Converts a string, number or Boolean to cleaned text. Returns null for other, unreadable or empty values.
    /// </summary>
    public static string? ToText(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => CleanText.Clean(ReadString(value)),
        JsonValueKind.Number => CleanText.FormatNumber(value),
        JsonValueKind.True => "true",
        JsonValueKind.False => "false",
        _ => null,
    };

    /// <summary>Returns null for invalid UTF-8 and lone surrogates, which only reading a string detects.</summary>
    public static string? ReadString(JsonElement value)
    {
        try
        {
            return value.GetString();
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Returns false for null and the empty string, which count as missing.</summary>
    public static bool HasValue(JsonElement value) =>
        value.ValueKind != JsonValueKind.Null
        && (value.ValueKind != JsonValueKind.String || !value.ValueEquals(ReadOnlySpan<byte>.Empty));

    /// <summary>Returns null if the name is not valid text.</summary>
    public static string? ReadName(JsonProperty property)
    {
        try
        {
            return property.Name;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}
