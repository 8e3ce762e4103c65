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
    public void The_notices_have_each_copyright_and_each_text_once()
    {
        var text = Notices.Create(Repository.Root, ["Dapper.dll", "MassTransit.dll", "Sylvan.Data.Csv.dll"]);

        Assert.Matches(@"MassTransit \S+ \(Apache-2.0\) Copyright .* Chris Patterson", text);
        Assert.Matches(@"applies to Dapper \S+, MassTransit \S+\s+Apache License", text);
        Assert.Matches(@"applies to Sylvan.Data.Csv \S+\s+MIT License\s+Copyright", text);
        Assert.DoesNotContain("Npgsql", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_bundled_assembly_has_a_licence_text() => Guard.Holds(
        Notices.Create(Repository.Root, Directory.GetFiles(AppContext.BaseDirectory, "*.dll")).Split('\n')
            .Where(line => line.EndsWith(Notices.Missing, StringComparison.Ordinal))

            // This part of a script names no variant of the BSD licence.
            .Where(line => !line.StartsWith("echarts-stat", StringComparison.Ordinal))
            .Select(line => $"{line} Add it to {Notices.TextFolder}."));

    [Fact]
    public void MassTransit_stays_below_the_version_that_needs_a_paid_licence() => Assert.All(
        new Dependencies(Repository.Root).Packages
            .Where(package => package.Name.StartsWith("MassTransit", StringComparison.Ordinal)),
        package => Assert.StartsWith("8.", package.Version, StringComparison.Ordinal));

    [Fact]
    public void The_additions_describe_the_versions_in_use() => Guard.Holds(
        JsonNode.Parse(Repository.Read(Sbom.AdditionsFile))!.AsObject().Select(entry => entry.Key)
            .Except(new Dependencies(Repository.Root).Packages.Select(package => $"{package.Name}@{package.Version}"))
            .Except(JsonNode.Parse(Repository.Read("deploy/deep/packages.lock.json"))!["dependencies"]![0]!.AsObject()
                .Select(package => $"{package.Key}@{package.Value!["resolved"]}"))
            .Select(package => $"{package} is no longer used. Update its entry in {Sbom.AdditionsFile}."));
}
