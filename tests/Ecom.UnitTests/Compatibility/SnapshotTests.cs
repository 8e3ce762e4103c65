using System.Text.Json.Nodes;
using Ecom.Testing.Compatibility;
using Xunit.Sdk;

namespace Ecom.UnitTests.Compatibility;

/// <summary>The comparison with a release tells breaks from additions.</summary>
public sealed class SnapshotTests
{
    private const string Document = """
        {'paths': {'/orders': {'post': {
          'security': [{'apiKey': ['read']}],
          'parameters': [{'name': 'limit', 'in': 'query', 'required': false}],
          'requestBody': {'content': {'application/json': {'schema': {'required': ['id'], 'properties': {
            'id': {}, 'note': {'type': ['null', 'string']}, 'kind': {'enum': ['web', 'till']}}}}}},
          'responses': {'200': {'content': {'application/json': {'schema': {'$ref': '#/schemas/Order'}}}}}}}},
         'schemas': {'Order': {'required': ['total'], 'properties': {
           'total': {'type': 'integer'},
           'parent': {'oneOf': [{'type': 'null'}, {'$ref': '#/schemas/Order'}]},
           'lines': {'items': {'additionalProperties': {'properties': {'sku': {}}}}}}}}}
        """;

    [Theory]
    [InlineData("'post'", "'put'", ": 200 is gone")]
    [InlineData("'read'", "'admin'", ": scopes has lost 'read'")]
    [InlineData("'limit'", "'count'", ": query limit is gone")]
    [InlineData("false", "true", ": query limit has become required")]
    [InlineData("'id'", "'key'", " body: key is new and required")]
    [InlineData("['id']", "['id', 'note']", " body: note has become required")]
    [InlineData("['null', 'string']", "'string'", " body: note has lost 'takes-null'")]
    [InlineData(", 'till'", "", " body: kind has lost '=till'")]
    [InlineData("'integer'", "'string'", " 200: total has lost 'integer'")]
    [InlineData("'integer'", "['null', 'integer']", " 200: total has become nullable")]
    [InlineData("['total']", "[]", " 200: total has become optional")]
    [InlineData("'sku'", "'code'", " 200.lines[][]: sku is gone")]
    public void A_break_is_caught(string part, string planted, string expected) =>
        Assert.Contains($"POST /orders{expected}", Compare(part, planted));

    [Theory]
    [InlineData("Order", "Purchase")]
    [InlineData("['id']", "[]")]
    [InlineData("'till'", "'till', 'phone'")]
    [InlineData("{'type': 'null'}, ", "")]
    [InlineData("'id': {}", "'id': {}, 'gift': {'required': ['to'], 'properties': {'to': {}}}")]
    public void A_compatible_change_passes(string part, string planted) => Assert.Empty(Compare(part, planted));

    [Fact]
    public void Only_a_refresh_without_a_break_changes_the_file()
    {
        const string Released = "up\n  --port: Int32\n";
        using var tree = new PlantedTree().With("commands.txt", Released);
        var path = Path.Combine(tree.Root, "commands.txt");
        Member[] extended = [new("up", "--port", "Int32"), new("up", "--fast")];

        Snapshot.CheckFile(path, extended, update: false);
        Assert.Throws<TrueException>(() => Snapshot.CheckFile(path, [new("up", "--port", "String")], update: true));
        Assert.Equal(Released, File.ReadAllText(path));

        Snapshot.CheckFile(path, extended, update: true);
        Assert.Equal(["up", "  --fast", "  --port: Int32"], File.ReadAllLines(path));
    }

    private static IEnumerable<string> Compare(string part, string planted)
    {
        Assert.Contains(part, Document, StringComparison.Ordinal);
        return Snapshot.FindBreaks(List(Document), List(Document.Replace(part, planted, StringComparison.Ordinal)));
    }

    private static Member[] List(string json) =>
        [.. new ApiDocument(JsonNode.Parse(json.Replace('\'', '"'))!).ListRoutes()];
}
