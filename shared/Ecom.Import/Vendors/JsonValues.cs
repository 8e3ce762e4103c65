using System.Globalization;
using System.Text.Json;

namespace Ecom.Import.Vendors;

/// <summary>Reads values by paths such as "billing.email". A value of another type counts as missing.</summary>
public static class JsonValues
{
    // Products and sums of smaller numbers cannot overflow.
    private const decimal MaxNumber = 1_000_000_000_000;

    public static JsonElement At(this JsonElement item, string path) => path.Split('.').Aggregate(
        item,
        (parent, name) =>
            parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default);

    public static string? Text(this JsonElement item, string path) =>
        item.At(path) is { ValueKind: JsonValueKind.String or JsonValueKind.Number } value
            && value.ToString().Trim() is { Length: > 0 } text ? text : null;

    public static decimal? Number(this JsonElement item, string path) =>
        decimal.TryParse(item.Text(path), NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            && Math.Abs(number) < MaxNumber ? decimal.Round(number, 4) : null;

    /// <summary>Reads a time, which is in UTC unless it has an offset.</summary>
    public static DateTimeOffset? Time(this JsonElement item, string path) => DateTimeOffset.TryParse(
        item.Text(path), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;

    public static bool IsTrue(this JsonElement item, string path) => item.At(path).ValueKind == JsonValueKind.True;

    public static JsonElement[] Items(this JsonElement item, string path) =>
        item.At(path) is { ValueKind: JsonValueKind.Array } list ? [.. list.EnumerateArray()] : [];
}
