using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Storage.Postgres;

/// <summary>
/// Writes rows as one parameter for <c>json_to_recordset</c>. Unlike <c>unnest</c>, it allows columns that are arrays.
/// </summary>
public static class JsonRows
{
    private static readonly JsonSerializerOptions _json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new TimeConverter() },
    };

    /// <summary>Returns a JSON array. The property <c>ProductId</c> becomes the column <c>product_id</c>.</summary>
    public static string Serialize<T>(IEnumerable<T> rows) => JsonSerializer.Serialize(rows, _json);

    // Writes times as Npgsql does: cut to microseconds, and the extremes as infinite.
    private sealed class TimeConverter : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(
            ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.GetDateTimeOffset();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value == DateTimeOffset.MaxValue ? "infinity"
                : value == DateTimeOffset.MinValue ? "-infinity"
                : value.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture));
    }
}
