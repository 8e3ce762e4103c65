using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization;
using Ecom.Hosting.OpenApi;

namespace Ecom.UnitTests.Contracts;

/// <summary>Collects the JSON schemas of messages and their parts, described by their XML comments.</summary>
internal sealed class MessageSchemas
{
    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerOptions.Web) { NumberHandling = JsonNumberHandling.Strict };

    /// <summary>The schemas by type name.</summary>
    public JsonObject Schemas { get; } = [];

    /// <summary>Adds the schema of a record and returns a reference to it.</summary>
    public JsonObject Add(Type record)
    {
        if (Schemas.TryAdd(record.Name, null))
        {
            Schemas[record.Name] = _json.GetJsonSchemaAsNode(
                record, new() { TreatNullObliviousAsNonNullable = true, TransformSchemaNode = Transform });
        }

        return new JsonObject { ["$ref"] = $"#/components/schemas/{record.Name}" };
    }

    private JsonNode Transform(JsonSchemaExporterContext context, JsonNode exported)
    {
        var type = Nullable.GetUnderlyingType(context.TypeInfo.Type) ?? context.TypeInfo.Type;
        var schema = exported as JsonObject ?? [];
        if (type.IsEnum)
        {
            schema = new JsonObject
            {
                ["type"] = "string",
                ["enum"] = JsonSerializer.SerializeToNode(Enum.GetNames(type)),
            };
        }
        else if (Messages.IsRecord(type) && !context.Path.IsEmpty)
        {
            // The siblings of a $ref are ignored, so it is wrapped to keep the property's description.
            schema = new JsonObject { ["allOf"] = new JsonArray(Add(type)) };
        }

        if (schema != exported && context.PropertyInfo?.IsGetNullable == true)
        {
            schema = new JsonObject { ["oneOf"] = new JsonArray(schema, new JsonObject { ["type"] = "null" }) };
        }

        var member = context.Path.IsEmpty ? type : context.PropertyInfo?.AttributeProvider as MemberInfo;
        if (member is not null && XmlComments.GetDescription(member) is { } description)
        {
            schema["description"] = description;
        }

        return schema;
    }
}
