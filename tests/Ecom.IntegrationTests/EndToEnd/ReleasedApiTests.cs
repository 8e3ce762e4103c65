using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>
/// Tests the comparison that <see cref="FaultTests"/> uses to validate the routes of the running system.
/// </summary>
public sealed class ReleasedApiTests
{
    /// <summary>The commits that were released.</summary>
    public static IReadOnlyList<string> Releases { get; } = ["931966d", "284be759"];

    /// <summary>The services that have been released.</summary>
    internal static IEnumerable<ServiceDefinition> Services =>
        ServiceDefinition.All.Where(service => service.Name != "analytics");

    public static JsonNode Read(string release, string service) => JsonNode.Parse(File.ReadAllText(Path.Combine(
        Repository.Root, "tests", "Ecom.IntegrationTests", "EndToEnd", "Released", release, $"{service}.json")))!;

    [Fact]
    public void The_last_release_includes_every_release() => Assert.Empty(
        from release in Releases
        from service in Services
        from found in new ReleasedApi(Read(release, service.Name), Read(Releases[^1], service.Name)).FindBreaks()
        select found);

    [Fact]
    public void Removed_and_newly_required_items_are_reported_and_additions_are_not()
    {
        var (released, now) = (Read(Releases[0], "profiling"), Read(Releases[0], "profiling"));
        Assert.Empty(new ReleasedApi(released, now).FindBreaks());

        var paths = now["paths"]!.AsObject();
        paths["/v1/new"] = paths["/v1/rules"]!.DeepClone();
        Assert.Empty(new ReleasedApi(released, now).FindBreaks());

        paths.Remove("/v1/rules");
        var limit = paths["/v1/segments/{segment}/customers"]!["get"]!["parameters"]!.AsArray()
            .Single(one => one!["name"]!.GetValue<string>() == "limit")!;
        limit["required"] = true;
        now["components"]!["schemas"]!["CustomerProfile"]!["properties"]!.AsObject().Remove("spent");

        Assert.Equal(
            [
                "GET /v1/customers/{customerId}/profile: answer 200.spent is gone",
                "GET /v1/rules is gone",
                "GET /v1/segments/{segment}/customers: parameter limit in query is demanded",
            ],
            new ReleasedApi(released, now).FindBreaks().Order());
    }
}
