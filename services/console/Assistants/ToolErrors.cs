using System.Net;
using System.Text.Json;
using Ecom.Console.Api;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Ecom.Console.Assistants;

/// <summary>Tells an assistant why a call failed, so that it can correct it.</summary>
internal static class ToolErrors
{
    public static ApiException Invalid(string message) => new(HttpStatusCode.BadRequest, message);

    public static McpRequestHandler<CallToolRequestParams, CallToolResult> Explain(
        McpRequestHandler<CallToolRequestParams, CallToolResult> next) => async (call, cancellation) =>
    {
        try
        {
            if (call.MatchedPrimitive is McpServerTool tool)
            {
                Check(call.Params?.Arguments ?? new Dictionary<string, JsonElement>(), tool.ProtocolTool.InputSchema);
            }

            return await next(call, cancellation);
        }
        catch (ApiException error)
        {
            var text = string.Join(' ', [error.Message, .. error.Details]);
            return new CallToolResult { IsError = true, Content = [new TextContentBlock { Text = text }] };
        }
    };

    // The library ignores an unknown argument, so a misspelt filter would return the figures of the whole shop.
    private static void Check(IDictionary<string, JsonElement> arguments, JsonElement schema)
    {
        var known = schema.GetProperty("properties");
        foreach (var (name, value) in arguments)
        {
            if (!known.TryGetProperty(name, out var property))
            {
                var names = known.EnumerateObject().Select(one => one.Name).DefaultIfEmpty("none");
                throw Invalid($"The argument {name} is unknown. This tool takes {string.Join(", ", names)}.");
            }

            var type = property.GetProperty("type");
            string[] types = type.ValueKind == JsonValueKind.Array ? type.Deserialize<string[]>()! : [$"{type}"];
            if (!types.Any(one => HasType(value, one)))
            {
                throw Invalid($"{name} must have the type {(types[0] == "array" ? "array of strings" : types[0])}.");
            }
        }

        if (schema.TryGetProperty("required", out var required)
            && required.Deserialize<string[]>()!.Except(arguments.Keys).FirstOrDefault() is { } missing)
        {
            throw Invalid($"The argument {missing} is required.");
        }
    }

    private static bool HasType(JsonElement value, string type) => (type, value.ValueKind) switch
    {
        ("string", JsonValueKind.String) or ("null", JsonValueKind.Null) => true,
        ("integer", JsonValueKind.Number) => value.TryGetInt32(out _),
        ("array", JsonValueKind.Array) => value.EnumerateArray().All(item => HasType(item, "string")),
        _ => false,
    };
}
