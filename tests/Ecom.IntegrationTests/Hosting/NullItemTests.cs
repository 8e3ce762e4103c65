using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Testing;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>Sends a null in every list and dictionary of every route's body.</summary>
[Collection(nameof(IngestionFixture))]
public sealed class NullItemTests(IngestionFixture ingestion)
{
    private const int MaxDepth = 8;

    public static TheoryData<string> Services => QueryParameterTests.Services;

    [Theory]
    [MemberData(nameof(Services))]
    public async Task Every_route_names_the_null(string service)
    {
        await using var host = await QueryParameterTests.StartAsync(service);

        var replies = await SendAsync(host, isBound: true);

        // Training's bodies have no lists. The bank's result turns a null into an empty id, which it rejects itself.
        Assert.True(replies.Count > 0 || service == "training");
        Assert.All(replies, reply =>
        {
            var field = reply.Path == "otherIds[0]" ? "otherIds" : reply.Path;
            Assert.Equal(400, reply.Status);
            Assert.Contains($"\"{field}\":[\"Must ", reply.Text, StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task Routes_that_read_events_and_products_reject_only_the_item()
    {
        var replies = await SendAsync(ingestion.Service, isBound: false);
        var batch = await ingestion.SendAsync(
            "/v1/batch", IngestionFixture.Batch("null", IngestionFixture.View("beside-null", "beside-null")));

        Assert.NotEmpty(replies);
        Assert.All(replies, reply => Assert.InRange(reply.Status, 200, 422));
        Assert.Equal(("rejected", "accepted"), (batch.GetStatus(0), batch.GetStatus(1)));
    }

    private static async Task<List<(string Route, string Path, int Status, string Text)>> SendAsync(
        ServiceHost host, bool isBound)
    {
        using var client = host.CreateClient(Scopes.Admin);
        var replies = new List<(string, string, int, string)>();
        foreach (var route in RouteTests.GetRoutes(host))
        {
            foreach (var (path, body) in GetBodies(route, isBound).SelectMany(type => PlantNulls(type, null, 0)))
            {
                using var request = RouteTests.RequestTo(host, route, "a");
                request.Content = new StringContent(body!.ToJsonString(), null, "application/json");
                using var response = await client.SendAsync(request);
                var text = await response.Content.ReadAsStringAsync();
                replies.Add((route.RoutePattern.RawText!, path.TrimStart('.'), (int)response.StatusCode, text));
            }
        }

        return replies;
    }

    private static IEnumerable<Type> GetBodies(RouteEndpoint route, bool isBound) => route.Metadata
        .OfType<IAcceptsMetadata>().Where(accepts => accepts.ContentTypes.Contains("application/json"))
        .Select(accepts => accepts.RequestType).OfType<Type>().Distinct()
        .Where(type => isBound
            == route.Metadata.GetRequiredMetadata<MethodInfo>().GetParameters().Any(one => one.ParameterType == type));

    // Lists of numbers and other value types are left out, because the serializer itself rejects their nulls.
    private static IEnumerable<(string Path, JsonNode? Body)> PlantNulls(
        Type type, NullabilityInfo? declared, int depth)
    {
        var info = JsonSerializerOptions.Web.GetTypeInfo(type);
        if (info is { Kind: JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary, ElementType: { } element })
        {
            var isList = info.Kind == JsonTypeInfoKind.Enumerable;
            var inner = declared?.ElementType ?? declared?.GenericTypeArguments.LastOrDefault();
            var items = PlantNulls(element, inner, depth + 1);
            var isForbidden = !element.IsValueType && (isList || inner?.ReadState == NullabilityState.NotNull);
            foreach (var (path, item) in isForbidden ? items.Prepend(("", null)) : items)
            {
                yield return isList
                    ? ($"[0]{path}", new JsonArray(item))
                    : ($".1{path}", new JsonObject { ["1"] = item });
            }
        }

        foreach (var property in info.Properties.Where(one =>
            depth < MaxDepth && one is { Set: not null, CustomConverter: null, IsExtensionData: false }))
        {
            var nullability = new NullabilityInfoContext().Create((PropertyInfo)property.AttributeProvider!);
            foreach (var (path, value) in PlantNulls(property.PropertyType, nullability, depth + 1))
            {
                var body = CreateSmallest(type)!;
                body[property.Name] = value;
                yield return ($".{property.Name}{path}", body);
            }
        }
    }

    private static JsonNode? CreateSmallest(Type type) => JsonSerializerOptions.Web.GetTypeInfo(type) switch
    {
        { Kind: JsonTypeInfoKind.Enumerable } => new JsonArray(),
        { Kind: not JsonTypeInfoKind.None } info => new JsonObject(info.Properties.Where(one => one.IsRequired)
            .Select(one => KeyValuePair.Create(one.Name, CreateSmallest(one.PropertyType)))),
        _ when type.IsValueType && type != typeof(JsonElement) =>
            JsonSerializer.SerializeToNode(Activator.CreateInstance(type)),
        _ => JsonValue.Create("a"),
    };
}
