using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;

namespace Ecom.Ingestion.RawLog;

/// <summary>The log stores a message without its null fields. Readers get them back, as the bus has them.</summary>
/// <remarks>
/// A nullable field of a logged message must therefore not be required, and must have no other default than null.
/// </remarks>
internal static class LogBody
{
    /// <summary>The kinds of events that are messages of their own. Others are interactions or custom events.</summary>
    public static IReadOnlyDictionary<string, Type> MessageTypes { get; } = new[]
    {
        typeof(OrderPlaced), typeof(OrderCancelled), typeof(OrderRefunded), typeof(PaymentAttempted),
        typeof(PaymentDisputed), typeof(ProductChanged), typeof(CustomerIdentified), typeof(OrderChanged),
    }.ToDictionary(type => type.Name);

    /// <summary>Returns the type of the bus message that carries the events of a kind.</summary>
    public static Type GetMessageType(string kind) => MessageTypes.GetValueOrDefault(
        kind, kind == nameof(CustomEvent) ? typeof(CustomEventsRecorded) : typeof(InteractionsRecorded));

    public static string ToPublished(string kind, string stored)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            WritePublished(writer, kind, stored);
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    public static void WritePublished(Utf8JsonWriter writer, string kind, string stored)
    {
        var part = kind == nameof(CustomEvent) ? typeof(CustomEvent) : typeof(Interaction);
        using var body = JsonDocument.Parse(stored);
        Write(writer, body.RootElement, MessageTypes.GetValueOrDefault(kind, part));
    }

    // Values are copied rather than deserialized, so that those of any release stay exactly as they were stored.
    private static void Write(Utf8JsonWriter writer, JsonElement value, Type type)
    {
        var contract = value.ValueKind is JsonValueKind.Object or JsonValueKind.Array
            ? JsonSerializerOptions.Web.GetTypeInfo(type)
            : null;
        switch (value.ValueKind, contract?.Kind)
        {
            case (JsonValueKind.Object, JsonTypeInfoKind.Object):
                WriteObject(writer, value, contract!.Properties);
                break;
            case (JsonValueKind.Array, JsonTypeInfoKind.Enumerable):
                writer.WriteStartArray();
                foreach (var item in value.EnumerateArray())
                {
                    Write(writer, item, contract!.ElementType!);
                }

                writer.WriteEndArray();
                break;
            default:
                writer.WriteRawValue(JsonMarshal.GetRawUtf8Value(value), skipInputValidation: true);
                break;
        }
    }

    private static void WriteObject(Utf8JsonWriter writer, JsonElement value, IList<JsonPropertyInfo> properties)
    {
        var fields = value.EnumerateObject().ToDictionary(field => field.Name, field => field.Value);
        writer.WriteStartObject();
        foreach (var property in properties)
        {
            var isNullOnBus = property is { Get: not null, IsGetNullable: true, ShouldSerialize: null };
            if (fields.Remove(property.Name, out var field))
            {
                writer.WritePropertyName(property.Name);
                Write(writer, field, property.PropertyType);
            }
            else if (isNullOnBus)
            {
                writer.WriteNull(property.Name);
            }
        }

        foreach (var (name, unknown) in fields)
        {
            writer.WritePropertyName(name);
            unknown.WriteTo(writer);
        }

        writer.WriteEndObject();
    }
}
