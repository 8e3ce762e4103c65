using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Ecom.Api;

/// <summary>How the console and the client write requests and read responses.</summary>
public static class ApiJson
{
    /// <summary>Accepts missing and unknown fields, so that a caller works with another version of a service.</summary>
    public static JsonSerializerOptions Options { get; } = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter() },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver().WithAddedModifier(AllowOtherFields),
    };

    private static void AllowOtherFields(JsonTypeInfo type)
    {
        foreach (var property in type.Properties)
        {
            (property.IsRequired, type.UnmappedMemberHandling) = (false, JsonUnmappedMemberHandling.Skip);
        }
    }
}
