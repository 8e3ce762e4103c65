using System.Net;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using Ecom.IntegrationTests.Hosting;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>Tests the key files that <c>./ecom up</c> and <c>./ecom secrets</c> write.</summary>
public sealed class GeneratedKeyTests : IDisposable
{
    private readonly InstanceDirectory _instance = new(Directory.CreateTempSubdirectory("ecom-keys-").FullName);

    private SecretsFolder Secrets => new(Path.Combine(_instance.Root, ".local/compose"));

    private string ComposeKeys => Path.Combine(Secrets.Root, "keys.json");

    public void Dispose() => Directory.Delete(_instance.Root, recursive: true);

    [Fact]
    public void Compose_and_the_command_give_each_client_the_same_rights()
    {
        ApiKeyFile.Ensure(_instance);
        GenerateForCompose();

        Assert.Equal(Describe(ApiKeyFile.HashedPath(_instance)), Describe(ComposeKeys));
        Assert.Contains("""training ["service","ops","read"] 100000 """, Describe(ComposeKeys));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Compose_repairs_an_older_key_file_and_keeps_the_owners_changes(bool isIndented)
    {
        GenerateForCompose();
        var secrets = Secrets.ReadClearKeys();
        var keys = Read(ComposeKeys);
        JsonObject Find(string client) => keys.Single(key => (string?)key!["client"] == client)!.AsObject();
        Find("training")["scopes"] = new JsonArray("read");
        Find("training").Remove("requestsPerSecond");
        Find("storefront")["scopes"] = new JsonArray("ingest");
        Find("importer")["requestsPerSecond"] = 7;
        keys.Remove(Find("ops"));
        keys.Add(JsonNode.Parse("""{"client":"partner","sha256":"00","scopes":["read"]}"""));
        await File.WriteAllTextAsync(ComposeKeys, isIndented ? keys.Root.ToString() : keys.Root.ToJsonString());
        var before = Describe(ComposeKeys);

        GenerateForCompose();

        Assert.Equal(["""training ["read","service","ops"] 100000 """], Describe(ComposeKeys).Except(before));
        Assert.Equal(before.Length, Describe(ComposeKeys).Length);
        Assert.Equal(secrets, Secrets.ReadClearKeys());
    }

    [Theory]
    [InlineData("""{"client":"partner","hash":"00","scopes":["read"]}""")]
    [InlineData("""{"client":"partner","sha256":"00","scopes":"read"}""")]
    [InlineData("""{"client":"partner","sha256":"00","scopes":["read"],"expiresAt":"2020-01-01T00:00:00Z"}""")]
    [InlineData("null")]
    public void The_command_adds_its_keys_and_leaves_any_other_entry_unchanged(string entry)
    {
        var path = _instance.WritePrivate("config/keys.json", $$"""{"keys":[{{entry}}]}""");

        var generated = ApiKeyFile.Ensure(_instance);

        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(entry), Read(path)[0]));
        Assert.Equal(generated.Count + 1, Read(path).Count);
    }

    [Theory]
    [InlineData("ingestion", "GET /v1/log", "")]
    [InlineData("ingestion", "PUT /v1/products/mug", "importer simulator storefront")]
    [InlineData(
        "recommendation",
        "GET /v1/recommendations",
        "browser fraud-team importer marketer merchandiser ops planner scientist simulator storefront")]
    [InlineData("profiling", "GET /v1/predictions", "fraud-team marketer")]
    [InlineData("profiling", "GET /v1/audiences/00000000-0000-0000-0000-000000000000/export", "marketer")]
    [InlineData("training", "GET /v1/models/fraud/versions/1/artefact", "")]
    [InlineData("training", "POST /v1/models/fraud/rollback", "scientist")]
    [InlineData("forecasting", "GET /v1/suppliers", "fraud-team importer marketer merchandiser ops planner scientist")]
    [InlineData("forecasting", "POST /v1/purchasing/orders", "planner")]
    [InlineData("console", "POST /v1/traces", "importer simulator storefront telemetry")]
    public async Task Each_new_key_can_do_only_its_job(string service, string route, string clients)
    {
        var keys = ApiKeyFile.Ensure(_instance);
        await using var host = await QueryParameterTests.StartAsync(
            service, _ => Task.CompletedTask, ApiKeyFile.HashedPath(_instance));
        using var http = host.CreateClient();
        var allowed = new List<string>();

        foreach (var client in keys.Keys.Except(ServiceDefinition.All.Select(one => one.Client)))
        {
            using var request = new HttpRequestMessage(HttpMethod.Parse(route.Split(' ')[0]), route.Split(' ')[1]);
            request.Headers.Add("X-Api-Key", keys[client]);
            using var response = await http.SendAsync(request);
            if (response.StatusCode != HttpStatusCode.Forbidden)
            {
                allowed.Add(client);
            }
        }

        Assert.Equal($"admin {clients}".Trim(), string.Join(' ', allowed));
    }

    [Fact]
    public void A_shops_own_key_named_analytics_is_left_alone_when_the_service_gets_its_key()
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData("theirs"u8));
        var keys = $$"""{"keys":[{"client":"analytics","sha256":"{{hash}}","scopes":["ingest"]}]}""";
        _instance.WritePrivate("config/keys.json", keys);
        _instance.WritePrivate("secrets/keys.json", """{"analytics":"theirs"}""");
        _instance.WritePrivate(".local/compose/keys.json", keys);
        _instance.WritePrivate(".env", "PRIVACY_HASH_KEY=old\nANALYTICS_KEY=theirs");

        var generated = ApiKeyFile.Ensure(_instance);
        GenerateForCompose();

        Assert.All(ServiceDefinition.All, service => Assert.NotEqual("theirs", generated[service.Client]));
        Assert.All([ApiKeyFile.HashedPath(_instance), ComposeKeys], path => Assert.Equal(
            ["""analytics ["ingest"]  """, """analytics-service ["service","read","view"] 100000 """],
            Describe(path).Where(key => key.StartsWith("analytics", StringComparison.Ordinal))));
    }

    private static JsonArray Read(string path) => JsonNode.Parse(File.ReadAllText(path))!["keys"]!.AsArray();

    private static string[] Describe(string path) =>
    [
        .. Read(path).Select(key => $"{key!["client"]} {key["scopes"]!.ToJsonString()} {key["requestsPerSecond"]} "
            + key["origins"]?.ToJsonString()).Order(StringComparer.Ordinal),
    ];

    private void GenerateForCompose() => ComposeSecrets.Ensure(Secrets, Path.Combine(_instance.Root, ".env"));
}
