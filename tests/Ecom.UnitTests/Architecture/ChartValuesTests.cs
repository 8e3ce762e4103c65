using System.Text.Json.Nodes;
using Ecom.Cli.Services;

namespace Ecom.UnitTests.Architecture;

public sealed class ChartValuesTests
{
    [Fact]
    public void The_chart_and_its_schema_list_every_service()
    {
        var services = ServiceDefinition.All.Select(service => service.Name).ToArray();
        var values = Repository.Read("deploy/helm/values.yaml").Split("\nservices:\n")[1].Split("\n\n")[0].Split('\n');
        var schema = JsonNode.Parse(Repository.Read("deploy/helm/values.schema.json"))!["properties"]!["services"]!;

        Assert.Equal(services, values.Where(line => char.IsLetter(line[2])).Select(line => line.Split(':')[0].Trim()));
        Assert.Equal(services, schema["properties"]!.AsObject().Select(property => property.Key));
    }

    [Fact]
    public void The_default_tag_of_the_images_is_the_newest_version_in_the_changelog()
    {
        var version = Repository.Read("CHANGELOG.md").Split("\n## ")[1].Split(' ')[0];

        Assert.Contains(
            $"appVersion: \"{version}", Repository.Read("deploy/helm/Chart.yaml"), StringComparison.Ordinal);
    }
}
