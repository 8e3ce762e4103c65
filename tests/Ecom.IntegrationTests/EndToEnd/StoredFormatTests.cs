using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Ecom.Cli.Backup;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.IntegrationTests.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Opens the backup of a small shop of each released format, which tests/released/record.sh made.</summary>
[Trait("Length", "Long")]
public sealed class StoredFormatTests : IDisposable
{
    // The shops get older with each day.
    private static readonly Dictionary<string, string> _keepAll = new()
    {
        ["Ingestion__KeepLogDays"] = "0",
        ["FeatureStore__KeepEventDays"] = "0",
    };

    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-").FullName;

    public static TheoryData<string> Formats =>
        [.. Directory.GetFiles(Released, "format-*.tar.gz").Select(file => Path.GetFileName(file)).Order()];

    private static string Released => Path.Combine(Repository.Root, "tests", "released");

    [Theory]
    [MemberData(nameof(Formats))]
    public async Task A_released_shop_keeps_its_facts_models_and_parked_messages(string format)
    {
        await UnpackAsync(format);
        var instance = new InstanceDirectory(Path.Combine(Repository.OwnTestInstances, "released"));
        await using var system = new HostedSystem(instance);
        await system.RestoreAsync(
            Path.Combine(_folder, "backup"), new RestoreOptions { Secrets = Path.Combine(_folder, "secrets.json") });
        await system.StartAsync(_keepAll);
        using var client = new SystemClient(instance);
        await new RebuildWaiter(client, TimeSpan.FromMilliseconds(200)).WaitForRecoveryAsync(_ => { }, default);

        var replayed = 0;
        foreach (var service in ServiceDefinition.All.Where(one => one.Name != "console"))
        {
            replayed += (await client.GetAsync(service.Name, "/v1/errors", default))!["items"]!.AsArray().Count;
            await client.PostAsync(service.Name, "/v1/errors/replay", new { }, default);
        }

        await system.SettleAsync();

        Assert.InRange(replayed, 2, 10);
        var lost = new List<string>();
        foreach (var line in await File.ReadAllLinesAsync(Path.Combine(_folder, "answers.jsonl")))
        {
            var asked = JsonNode.Parse(line)!;
            string[] fields = [.. asked["fields"]!.AsArray().Select(field => $"{field}")];
            var answer = await client.GetAsync($"{asked["service"]}", $"{asked["path"]}", default);
            lost.AddRange(ListFacts(asked["answer"], fields).Except(ListFacts(answer, fields))
                .Select(fact => $"{asked["path"]}: {fact}"));
        }

        Assert.True(lost.Count == 0, string.Join('\n', lost));
        await AssertModelsOpenAsync(client);

        // The profiles of 1.0 did not count what a customer did before signing in.
        await system.AssertRecountAsync(
            format == "format-1.tar.gz" ? ["profiling: views", "profiling: carts", "profiling: last visit"] : []);

        // The list holds only the hash of the mailbox.
        var payment = new { paymentId = "new", amount = 900, currency = "GBP", email = "Ju\u0308rgen@shop.example" };
        Assert.Equal("Block", $"{(await client.PostAsync("fraud", "/v1/assess", payment, default))!["decision"]}");
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    // Returns the values of the fields in each object that has them all, wherever it is in the answer.
    private static IEnumerable<string> ListFacts(JsonNode? answer, string[] fields) => answer switch
    {
        JsonArray items => items.SelectMany(item => ListFacts(item, fields)),
        JsonObject one when fields.All(one.ContainsKey) =>
            [string.Join(", ", fields.Select(field => one[field]?.ToJsonString()))],
        JsonObject one => one.SelectMany(field => ListFacts(field.Value, fields)),
        _ => [],
    };

    private static async Task AssertModelsOpenAsync(SystemClient client)
    {
        using var http = client.Connect();
        foreach (var version in new[] { 1, 2 })
        {
            var file = client.Address("training", $"/v1/models/recommendation/versions/{version}/artefact");
            Assert.NotEmpty(await http.GetByteArrayAsync(file));
        }
    }

    private async Task UnpackAsync(string format)
    {
        await using var archive = new GZipStream(
            File.OpenRead(Path.Combine(Released, format)), CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(archive, _folder, overwriteFiles: true);
    }
}
