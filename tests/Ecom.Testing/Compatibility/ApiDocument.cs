using System.Text.Json.Nodes;
using static Ecom.Testing.Compatibility.Snapshot;

namespace Ecom.Testing.Compatibility;

/// <summary>
/// Lists the members of an OpenAPI or AsyncAPI document. Fields go by their paths, because schemas may be renamed.
/// </summary>
public sealed class ApiDocument(JsonNode document)
{
    private enum Use
    {
        Request,
        Response,
        Message,
    }

    public IEnumerable<Member> ListRoutes() =>
        from path in Entries(document["paths"])
        from method in Entries(path.Value)
        from member in DescribeRoute($"{method.Key.ToUpperInvariant()} {path.Key}", method.Value!)
        select member;

    public IEnumerable<Member> ListMessages() =>
        from channel in Entries(document["channels"])
        let exchange = channel.Value!["bindings"]!["amqp"]!["exchange"]!
        from message in Entries(channel.Value!["messages"])
        let payload = message.Value!["payload"]!
        from member in Describe(
            new($"{exchange["name"]}", message.Key, $"{exchange["type"]}"),
            $"{exchange["name"]} {message.Key}",
            payload["properties"]?["message"] ?? payload,
            Use.Message,
            [])
        select member;

    private IEnumerable<Member> DescribeRoute(string route, JsonNode operation)
    {
        var scopes = Items(operation["security"]).Select(choice => string.Join('+', Items(choice!["apiKey"])));
        List<Member> members = [new(route, "scopes", string.Join(' ', scopes.DefaultIfEmpty("anonymous")))];
        foreach (var parameter in Items(operation["parameters"]).Select(Resolve))
        {
            var name = $"{parameter["in"]} {parameter["name"]}";
            members.AddRange(Describe(
                new(route, name, GetRequired(parameter)), $"{route} {name}", parameter["schema"], Use.Request, []));
        }

        members.AddRange(DescribeContent(route, "body", operation["requestBody"], Use.Request));
        return members.Concat(Entries(operation["responses"])
            .Where(response => response.Key[0] == '2')
            .SelectMany(response => DescribeContent(route, response.Key, response.Value, Use.Response)));
    }

    private IEnumerable<Member> DescribeContent(string route, string name, JsonNode? body, Use use) => body is null
        ? []
        : Entries(Resolve(body)["content"])
            .SelectMany(media => Describe(
                new(route, $"{name} {media.Key}"),
                $"{route} {name}{When(media.Key != "application/json", $" {media.Key}")}",
                media.Value!["schema"],
                use,
                []))
            .Append(new(route, name, GetRequired(body)));

    // Returns a member with the traits of its schema, and everything in it. A recursive schema is listed once.
    private List<Member> Describe(Member member, string path, JsonNode? declared, Use use, JsonNode[] parents)
    {
        var choices = GetChoices(declared).ToList();
        var isNullable = choices.Exists(choice => Words(choice["type"]).Contains("null"));
        choices.RemoveAll(choice => $"{choice["type"]}" == "null");
        var schema = choices[0];
        var types = Words(schema["type"]).Where(type => type != "null").ToArray();
        string[] traits =
        [
            .. types,
            When(types is ["string"], $"{schema["format"]}"),
            .. Words(schema["enum"]).Select(value => $"={value}"),
            When(isNullable && use != Use.Response, "takes-null"),
            When(isNullable && use != Use.Request, "nullable"),
            member.Traits,
        ];
        List<Member> members = [member with { Traits = string.Join(' ', traits) }];
        if (parents.Contains(schema))
        {
            return members;
        }

        parents = [.. parents, schema];
        foreach (var (name, field) in Entries(schema["properties"]))
        {
            var presence = Words(schema["required"]).Contains(name)
                ? When(use != Use.Response, "required")
                : When(use != Use.Request, "optional");
            members.AddRange(Describe(new(path, name, presence), $"{path}.{name}", field, use, parents));
        }

        if ((schema["items"] ?? schema["additionalProperties"]) is JsonObject item)
        {
            members.AddRange(Describe(new(member.Owner, $"{member.Name}[]"), $"{path}[]", item, use, parents));
        }

        for (var i = 1; i < choices.Count; i++)
        {
            var form = $" (form {i + 1})";
            members.AddRange(Describe(new(member.Owner, member.Name + form), path + form, choices[i], use, parents));
        }

        return members;
    }

    // A nullable object is a choice between null and a reference.
    private IEnumerable<JsonNode> GetChoices(JsonNode? declared)
    {
        var schema = Resolve(declared);
        return (schema["oneOf"] ?? schema["anyOf"] ?? schema["allOf"]) is JsonArray choices
            ? choices.SelectMany(GetChoices)
            : [schema];
    }

    private JsonNode Resolve(JsonNode? node) => Entries(node)["$ref"] is { } reference
        ? $"{reference}".Split('/').Skip(1).Aggregate(document, (parent, name) => parent[name]!)
        : Entries(node);

    private static string GetRequired(JsonNode input) => When((bool?)input["required"] == true, "required");

    private static JsonObject Entries(JsonNode? node) => node as JsonObject ?? [];

    private static JsonArray Items(JsonNode? node) => node as JsonArray ?? [];

    private static IEnumerable<string> Words(JsonNode? node) =>
        node is JsonValue ? [$"{node}"] : Items(node).OfType<JsonNode>().Select(item => $"{item}");
}
