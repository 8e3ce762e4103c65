using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>A curl command of the manual, with the response that the page shows after it.</summary>
/// <param name="Location">The page and line of the command.</param>
/// <param name="Command">The content of the command's code block.</param>
/// <param name="Response">The response that the page shows.</param>
internal sealed partial record ManualExample(string Location, string Command, PrintedResponse Response)
{
    /// <summary>Whether the command can be repeated, because it only reads or creates a new id each time.</summary>
    public bool IsRepeatable =>
        !WriteOption().IsMatch(Command) || Command.Contains("$RANDOM", StringComparison.Ordinal);

    /// <summary>Returns the examples of a page, except those after <c>&lt;!-- not run: reason --&gt;</c>.</summary>
    /// <exception cref="FormatException">The block after a command is not a response.</exception>
    public static IEnumerable<ManualExample> Parse(string page, string markdown)
    {
        foreach (var block in CodeBlock().Matches(markdown).Where(block => !block.Groups["skip"].Success))
        {
            var command = block.Groups["code"].Value;
            if (!CurlCommand().IsMatch(command))
            {
                continue;
            }

            var location = $"{page}:{markdown.AsSpan(0, block.Index).Count('\n') + 1}";
            var next = block.NextMatch();
            yield return next.Groups["language"].Value == "http"
                ? new ManualExample(location, command, PrintedResponse.Parse(next.Groups["code"].Value))
                : throw new FormatException($"{location}: show the response in an http block after the command.");
        }
    }

    [GeneratedRegex(
        @"(?<skip><!-- not run: [^\n]+ -->\s*)?^ *```(?<language>\w*)\n(?<code>.*?)^ *```$",
        RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex CodeBlock();

    [GeneratedRegex(@"\bcurl ")]
    private static partial Regex CurlCommand();

    [GeneratedRegex(@"\s(-X|-d|--json|--data[\w-]*)\s")]
    private static partial Regex WriteOption();
}

/// <summary>An HTTP response in the form that <c>curl --include</c> prints.</summary>
internal sealed record PrintedResponse(string Status, string Body)
{
    /// <summary>The body as JSON, or null if it has another format.</summary>
    public JsonNode? Json => Body is ['{' or '[', ..] ? JsonNode.Parse(Body) : null;

    public static PrintedResponse Parse(string text)
    {
        var parts = text.ReplaceLineEndings("\n").Split("\n\n", 2);
        return new PrintedResponse(
            parts[0].Trim().Split(' ')[1], parts is [_, var body] ? body.Trim().TrimStart('\uFEFF') : "");
    }

    /// <summary>
    /// Lists what this response shows and the actual one lacks: the status, a JSON field or its type, or the first line
    /// of another format. The actual response may have more fields and items, and other values except in
    /// <c>status</c> fields, which say whether an event was accepted.
    /// </summary>
    public IEnumerable<string> FindDifferences(PrintedResponse actual) =>
        Status != actual.Status ? [$"the status is {actual.Status}, not {Status}"]
        : Json is { } json ? Compare("$", json, actual.Json)
        : actual.Body.StartsWith(Body.Split('\n')[0], StringComparison.Ordinal) ? []
        : ["the first line differs"];

    private static IEnumerable<string> Compare(string path, JsonNode? shown, JsonNode? actual) => (shown, actual) switch
    {
        (null, _) => [],
        (JsonObject fields, JsonObject found) => fields.SelectMany(pair => found.ContainsKey(pair.Key)
            ? Compare($"{path}.{pair.Key}", pair.Value, found[pair.Key])
            : [$"{path}.{pair.Key} is missing"]),
        (JsonArray items, JsonArray found) => items.SelectMany(item =>
            found.Select(candidate => Compare($"{path}[]", item, candidate).ToArray()).MinBy(list => list.Length)
            ?? [$"{path} is empty"]),
        _ when GetJsonType(shown) != GetJsonType(actual) => [$"{path} has another type"],
        _ when path.EndsWith(".status", StringComparison.Ordinal) && !JsonNode.DeepEquals(shown, actual) =>
            [$"{path} is {actual}, not {shown}"],
        _ => [],
    };

    private static JsonValueKind? GetJsonType(JsonNode? node) =>
        node?.GetValueKind() is JsonValueKind.False ? JsonValueKind.True : node?.GetValueKind();
}
