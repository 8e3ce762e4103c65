using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Ecom.Api;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Ecom.Hosting.OpenApi;

/// <summary>Gives every schema an exact type, and adds descriptions and examples from the XML comments.</summary>
internal sealed class SchemaTransformer : IOpenApiSchemaTransformer
{
    // ASP.NET Core writes this metadata as the description next to a $ref.
    private const string ReferenceDescription = "x-ref-description";

    private const JsonSchemaType Numeric = JsonSchemaType.Integer | JsonSchemaType.Number;

    private const JsonSchemaType Scalar =
        JsonSchemaType.Null | JsonSchemaType.Boolean | JsonSchemaType.Number | JsonSchemaType.String;

    /// <summary>Returns the name of a type's schema, or null to write the schema in place.</summary>
    public static string? GetReferenceId(JsonTypeInfo type) =>
        WithoutNullable(type.Type) == typeof(JsonElement) ? null : OpenApiOptions.CreateDefaultSchemaReferenceId(type);

    public Task TransformAsync(
        OpenApiSchema schema, OpenApiSchemaTransformerContext context, CancellationToken cancellationToken)
    {
        Transform(schema, context.JsonTypeInfo, context.JsonPropertyInfo);
        return Task.CompletedTask;
    }

    private static void Transform(OpenApiSchema schema, JsonTypeInfo info, JsonPropertyInfo? property)
    {
        var type = WithoutNullable(info.Type);
        SetType(schema, type, property);
        AddElementSchema(schema, info, property?.AttributeProvider as PropertyInfo);

        var isNamed = GetReferenceId(info) is not null;
        if (isNamed)
        {
            DescribeType(schema, type, info);
        }

        if (property?.AttributeProvider is MemberInfo member)
        {
            DescribeProperty(schema, member, isNamed);
        }

        // ASP.NET Core does not visit the properties of a nullable struct.
        foreach (var part in type == info.Type ? [] : info.Options.GetTypeInfo(type).Properties)
        {
            if (schema.Properties?.TryGetValue(part.Name, out var found) == true && found is OpenApiSchema inner)
            {
                Transform(inner, info.Options.GetTypeInfo(part.PropertyType), part);
            }
        }
    }

    private static Type WithoutNullable(Type type) => Nullable.GetUnderlyingType(type) ?? type;

    private static void SetType(OpenApiSchema schema, Type type, JsonPropertyInfo? property)
    {
        var nullable = property?.IsGetNullable == true ? JsonSchemaType.Null : 0;
        if ((schema.Type & Numeric) > 0)
        {
            // Requests may quote a number, but responses never do, and clients should not have to handle both.
            schema.Type &= ~JsonSchemaType.String;
            schema.Pattern = null;
        }
        else if (type == typeof(string) || type == typeof(string[]))
        {
            // A custom converter hides the type from the schema exporter.
            schema.Type ??= (type.IsArray ? JsonSchemaType.Array : JsonSchemaType.String) | nullable;
        }
        else if (type.IsEnum)
        {
            schema.Type ??= JsonSchemaType.String;
            schema.Enum = schema.Enum?.Where(value => value is not null).ToList();
        }
        else if (type == typeof(object))
        {
            schema.Type = Scalar;
        }
        else if (type == typeof(JsonElement))
        {
            var isAny = property?.AttributeProvider?.IsDefined(typeof(AnyJsonAttribute), inherit: false) ?? true;
            schema.Type = JsonSchemaType.Object | (isAny ? Scalar | JsonSchemaType.Array : nullable);
            schema.AdditionalProperties = new OpenApiSchema();
            schema.Items = isAny ? new OpenApiSchema() : null;
        }
    }

    // The exporter omits the schema of elements whose type it cannot see. The ones added here are transformed next.
    private static void AddElementSchema(OpenApiSchema schema, JsonTypeInfo info, PropertyInfo? property)
    {
        // Nor does it see whether strings in a collection can be null.
        var nullableString = info.ElementType == typeof(string) && property is not null
            && new NullabilityInfoContext().Create(property).GenericTypeArguments
                is [.., { ReadState: NullabilityState.Nullable }]
            ? new OpenApiSchema { Type = JsonSchemaType.String | JsonSchemaType.Null }
            : null;
        if (info.Kind == JsonTypeInfoKind.Enumerable)
        {
            schema.Items = nullableString ?? schema.Items ?? new OpenApiSchema();
        }
        else if (info.Kind == JsonTypeInfoKind.Dictionary)
        {
            schema.AdditionalProperties = nullableString ?? schema.AdditionalProperties ?? new OpenApiSchema();
        }
    }

    private static void DescribeType(OpenApiSchema schema, Type type, JsonTypeInfo info)
    {
        schema.Description = XmlComments.GetDescription(type);
        if (type.IsEnum)
        {
            schema.Description += "\n" + string.Concat(type.GetFields(BindingFlags.Public | BindingFlags.Static)
                .Select(value => $"\n- `{value.Name}`: {XmlComments.GetDescription(value)}"));
        }

        if (XmlComments.GetExample(type) is { } example)
        {
            schema.Examples = [JsonNode.Parse(example)!];
        }

        // The exporter requires every constructor parameter, even one that is omitted from responses when it is null.
        schema.Required?.ExceptWith(info.Properties
            .Where(property => property.AttributeProvider?.IsDefined(typeof(JsonIgnoreAttribute), false) == true)
            .Select(property => property.Name));
    }

    private static void DescribeProperty(OpenApiSchema schema, MemberInfo property, bool isReference)
    {
        var description = XmlComments.GetDescription(property);
        if (!isReference)
        {
            schema.Description = description;
            if (property.IsDefined(typeof(RequiredAttribute)))
            {
                schema.Type &= ~JsonSchemaType.Null;
            }
        }
        else if (description is not null)
        {
            (schema.Metadata ??= new Dictionary<string, object>())[ReferenceDescription] = description;
        }
    }
}
