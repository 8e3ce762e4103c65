using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Cli.Infrastructure;

/// <summary>The JSON that the command prints and stores.</summary>
internal static class IndentedJson
{
    private static readonly JsonSerializerOptions _options = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    public static string Write<T>(T value) => JsonSerializer.Serialize(value, _options);

    public static T? Read<T>(string json) => JsonSerializer.Deserialize<T>(json, _options);
}
