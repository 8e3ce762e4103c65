using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>
/// Finds breaking API changes: routes, parameters and properties that were removed or became required.
/// </summary>
/// <param name="released">The service's released OpenAPI document.</param>
/// <param name="now">The current document.</param>
internal sealed class ReleasedApi(JsonNode released, JsonNode now)
{
    private static readonly string[] _alwaysRequired = File.ReadAllLines(Path.Combine(
        Repository.Root, "tests", "Ecom.IntegrationTests", "EndToEnd", "Released", "required-fields.txt"));

    private readonly HashSet<(string, string)> _compared = [];
    private readonly List<string> _breaks = [];

    /// <summary>Returns a description of each breaking change.</summary>
    public IReadOnlyList<string> FindBreaks()
    {
        foreach (var (path, methods) in released["paths"]!.AsObject())
        {
            foreach (var (method, operation) in methods!.AsObject())
            {
                var name = $"{method.ToUpperInvariant()} {path}";
                if (now["paths"]?[path]?[method] is { } today)
                {
                    CompareParameters(name, operation!, today);
                    CompareBodies(name, operation!, today);
                }
                else
                {
                    _breaks.Add($"{name} is gone");
                }
            }
        }

        return _breaks;
    }

    private void CompareParameters(string name, JsonNode then, JsonNode today)
    {
        var known = Parameters(then);
        var offered = Parameters(today);
        _breaks.AddRange(known.Keys.Except(offered.Keys).Select(gone => $"{name}: parameter {gone} is gone"));
        _breaks.AddRange(offered
            .Where(one => one.Value && !known.GetValueOrDefault(one.Key))
            .Select(one => $"{name}: parameter {one.Key} is demanded"));
    }

    private static Dictionary<string, bool> Parameters(JsonNode operation) =>
        (operation["parameters"]?.AsArray() ?? []).ToDictionary(
            one => $"{one!["name"]} in {one["in"]}", one => one!["required"]?.GetValue<bool>() == true);

    private void CompareBodies(string name, JsonNode then, JsonNode today)
    {
        CompareContent($"{name}: body", then["requestBody"], today["requestBody"], isResponse: false);
        foreach (var (status, response) in then["responses"]!.AsObject().Where(one => one.Key[0] == '2'))
        {
            CompareContent($"{name}: answer {status}", response, today["responses"]?[status], isResponse: true);
        }
    }

    private void CompareContent(string name, JsonNode? then, JsonNode? today, bool isResponse)
    {
        foreach (var (type, content) in then?["content"]?.AsObject() ?? [])
        {
            if (today?["content"]?[type] is { } offered)
            {
                CompareSchema(name, content!["schema"], offered["schema"], isResponse);
            }
            else
            {
                _breaks.Add($"{name} as {type} is gone");
            }
        }
    }

    private void CompareSchema(string name, JsonNode? then, JsonNode? today, bool isResponse)
    {
        var reference = (then?["$ref"]?.ToString() ?? name, $"{today?["$ref"]}{isResponse}");
        if (then is null || today is null || !_compared.Add(reference))
        {
            return;
        }

        (then, today) = (Resolve(released, then), Resolve(now, today));
        var demanded = Names(today["required"]).Except(Names(then["required"])).ToArray();
        foreach (var (property, schema) in then["properties"]?.AsObject() ?? [])
        {
            if (today["properties"]?[property] is { } offered)
            {
                CompareSchema($"{name}.{property}", schema, offered, isResponse);
            }
            else
            {
                _breaks.Add($"{name}.{property} is gone");
            }
        }

        _breaks.AddRange(demanded
            .Where(property => !isResponse && !_alwaysRequired.Contains($"{name}.{property}"))
            .Select(property => $"{name}.{property} is demanded"));
        CompareSchema($"{name}[]", then["items"], today["items"], isResponse);
    }

    private static IEnumerable<string> Names(JsonNode? names) =>
        (names?.AsArray() ?? []).Select(name => name!.GetValue<string>());

    // A nullable property is a choice of several schemas.
    private static JsonNode Resolve(JsonNode document, JsonNode schema)
    {
        var choices = schema["oneOf"] ?? schema["anyOf"];
        var one = choices?.AsArray().FirstOrDefault(choice => choice!["$ref"] is not null) ?? schema;
        return one["$ref"]?.GetValue<string>() is { } reference
            ? document["components"]!["schemas"]![reference[(reference.LastIndexOf('/') + 1)..]]!
            : one;
    }
}
