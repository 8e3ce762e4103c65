using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.IntegrationTests.Hosting;
using Ecom.Testing;
using Ecom.Testing.Compatibility;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.ApiReference;

/// <summary>The released routes and the browser package are only added to. No server is needed.</summary>
[Trait("Category", "Everyday")]
public sealed partial class ReleasedInterfaceTests
{
    public static TheoryData<string> Services => [.. ServiceDefinition.All.Select(service => service.Name)];

    [Theory]
    [MemberData(nameof(Services))]
    public async Task Routes_keep_their_parameters_fields_and_scopes(string service)
    {
        await using var host = await QueryParameterTests.StartAsync(service);
        using var client = host.CreateClient();

        var document = new ApiDocument(JsonNode.Parse(await client.GetStringAsync("/openapi/v1.json"))!);

        Snapshot.Check(Repository.Root, $"routes/{service}", document.ListRoutes().Union(ListAddresses(host)));
    }

    [Fact]
    public async Task The_browser_package_keeps_its_exports()
    {
        var json = await ExternalCommand.RunAsync(
            "node", [Path.Combine(OpenApiFixture.Libraries, "browser-exports.js")], default);

        Snapshot.Check(
            Repository.Root, "browser", JsonSerializer.Deserialize<Member[]>(json, JsonSerializerOptions.Web)!);
    }

    // The document leaves out some routes, such as those that tracking libraries, vendors and other services call.
    // Pages and their files are no promise.
    private static IEnumerable<Member> ListAddresses(ServiceHost host) =>
        from endpoint in host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        let path = Constraint().Replace(endpoint.RoutePattern.RawText!.Trim('/'), "")
        where !path.StartsWith('_') && path.Split('/')[0] is not ("docs" or "shop")
            && !endpoint.Metadata.Any(item => item is ComponentTypeMetadata or StaticAssetDescriptor)
        from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["ANY"]
        select new Member("Addresses", $"{method} /{path}");

    [GeneratedRegex(@":[^{}/]+(?=\})")]
    private static partial Regex Constraint();
}
