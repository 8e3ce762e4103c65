using System.Text.Json.Nodes;
using Ecom.Cli.Pack;

namespace Ecom.UnitTests.Cli;

public sealed class SbomTests
{
    [Fact]
    public void Exactly_the_packages_of_shipped_files_are_listed_with_their_licences()
    {
        string[] files = ["a/Npgsql.dll", "a/Ecom.Fraud.dll", "b/lib_lightgbm.so", "c/vizor-echarts-bundle-min.js"];

        var components = Sbom.Create(Repository.Root, "1.2.0", files)["components"]!.AsArray();

        Assert.Equal(["LightGBM MIT", "Npgsql PostgreSQL", "Vizor.ECharts Apache-2.0"], components.Select(Describe));
        Assert.Equal("echarts Apache-2.0", Describe(components[2]!["components"]![0]));

        static string Describe(JsonNode? one) => $"{one!["name"]} {one["licenses"]![0]!["expression"]}";
    }

    [Fact]
    public void The_additions_describe_the_versions_in_use() => Guard.Holds(
        JsonNode.Parse(Repository.Read(Sbom.AdditionsFile))!.AsObject().Select(entry => entry.Key)
            .Except(new Dependencies(Repository.Root).Packages.Select(package => $"{package.Name}@{package.Version}"))
            .Except(JsonNode.Parse(Repository.Read("deploy/deep/packages.lock.json"))!["dependencies"]![0]!.AsObject()
                .Select(package => $"{package.Key}@{package.Value!["resolved"]}"))
            .Select(package => $"{package} is no longer used. Update its entry in {Sbom.AdditionsFile}."));
}
