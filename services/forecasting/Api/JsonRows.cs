using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Forecasting.Api;

/// <summary>Serializes rows for <c>jsonb_populate_recordset</c>, so that one statement writes a batch.</summary>
internal static class JsonRows
{
    private static readonly JsonSerializerOptions _options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    };

    public static string Serialize<T>(IEnumerable<T> rows) => JsonSerializer.Serialize(rows, _options);
}
