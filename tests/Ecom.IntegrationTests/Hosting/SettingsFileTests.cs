using System.Net;
using System.Security.Cryptography;
using System.Text;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>The key file and the shop file, mounted behind symbolic links as Kubernetes does it.</summary>
public sealed class SettingsFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;
    private readonly SetClock _clock = new(new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly CapturedLog _log = new();

    public void Dispose()
    {
        _log.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData("\"sha256\"", "\"hash\"", "sha256")]
    [InlineData("\"sha256\":\"", "\"sha256\":\"zz", "sha256")]
    [InlineData("\"scopes\"", "\"scope\"", "scopes")]
    [InlineData("[\"read\"]", "\"read\"", "scopes")]
    [InlineData("\"read\"", "null", "scopes")]
    [InlineData("]", "],\"origins\":[null]", "origins")]
    [InlineData("]", "],\"expiresAt\":\"soon\"", "expiresAt")]
    [InlineData("]", "],\"requestsPerSecond\":-1", "requestsPerSecond")]
    [InlineData("]", "],\"expires\":\"2020-01-01\"", "expires", HttpStatusCode.OK)]
    [InlineData("]", ",\"opps\"]", "opps", HttpStatusCode.OK)]
    public async Task An_invalid_entry_is_reported_and_affects_no_other(
        string right, string wrong, string field, HttpStatusCode status = HttpStatusCode.Unauthorized)
    {
        Mount(CreateJson(Entry("erp").Replace(right, wrong, StringComparison.Ordinal), "null", "7", Entry("shop")));
        await using var host = await StartAsync();

        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host, "shop"));
        Assert.Equal(status, await StatusAsync(host, "erp"));
        Assert.Contains("entry 1 (erp)", await HealthAsync(host), StringComparison.Ordinal);
        Assert.True(_log.Has("entry 1 (erp)", field));
    }

    [Theory]
    [InlineData("2030-01-02")]
    [InlineData("2030-01-02T02:00:00+02:00")]
    public async Task A_key_expires_while_the_service_runs(string expiresAt)
    {
        Mount(CreateJson(Entry("erp", $",\"expiresAt\":\"{expiresAt}\"")));
        await using var host = await StartAsync();

        _clock.Now += TimeSpan.FromSeconds(86_399);
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host, "erp"));
        _clock.Now += TimeSpan.FromSeconds(1);
        Assert.Equal(HttpStatusCode.Unauthorized, await StatusAsync(host, "erp"));
    }

    [Fact]
    public async Task Changes_behind_links_take_effect_and_a_broken_file_keeps_the_last_keys()
    {
        Mount(CreateJson(Entry("erp"), Entry("shop")));
        await using var host = await StartAsync();
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host, "erp"));

        Mount(CreateJson(Entry("shop")), "Asia/Tokyo");
        await Eventually.ReadAsync(() => StatusAsync(host, "erp"), status => status == HttpStatusCode.Unauthorized);
        var shop = host.Services.GetRequiredService<Shop>();
        await Eventually.BeTrueAsync(() => Task.FromResult(shop.TimeZone.Id == "Asia/Tokyo"));

        foreach (var broken in new[] { """{"keys":[""", """{"key":[]}""" })
        {
            Mount(broken);
            await Eventually.ReadAsync(() => HealthAsync(host), NamesKeyFile);
            Assert.Equal(HttpStatusCode.OK, await StatusAsync(host, "shop"));
            Mount(CreateJson(Entry("shop")));
            await Eventually.ReadAsync(() => HealthAsync(host), health => !NamesKeyFile(health));
        }

        static bool NamesKeyFile(string health) => health.Contains("key file", StringComparison.Ordinal);
    }

    private static string CreateJson(params string[] entries) => $$"""{"keys":[{{string.Join(',', entries)}}]}""";

    private static string Entry(string client, string more = "")
    {
        var hash = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(ServiceHost.GetKey(client))));
        return $$"""{"client":"{{client}}","sha256":"{{hash}}","scopes":["read"]{{more}} }""";
    }

    private static async Task<HttpStatusCode> StatusAsync(ServiceHost host, string name)
    {
        using var client = host.CreateClient(name);
        using var response = await client.GetAsync("/v1/ping");
        return response.StatusCode;
    }

    private static async Task<string> HealthAsync(ServiceHost host)
    {
        using var client = host.CreateClient();
        return await client.GetStringAsync("/health/ready");
    }

    private void Mount(string keys, string timeZone = "UTC")
    {
        var version = Directory.CreateDirectory($"{_folder}/{Guid.NewGuid()}").FullName;
        File.WriteAllText($"{version}/keys.json", keys);
        File.WriteAllText($"{version}/shop.json", $$"""{"timeZone":"{{timeZone}}"}""");
        File.Delete($"{_folder}/..data");
        Directory.CreateSymbolicLink($"{_folder}/..data", version);
    }

    private Task<ServiceHost> StartAsync() => ServiceHost.StartAsync(
        builder =>
        {
            builder.Services.AddSingleton<TimeProvider>(_clock);
            builder.AddServiceDefaults("trial").Logging.AddProvider(_log);
        },
        app => app.MapServiceDefaults().MapGet("/v1/ping", () => "pong").RequireScope(Scopes.Read),
        new Dictionary<string, string?>
        {
            ["Keys:Path"] = File.CreateSymbolicLink($"{_folder}/keys.json", "..data/keys.json").FullName,
            ["Shop:Path"] = File.CreateSymbolicLink($"{_folder}/shop.json", "..data/shop.json").FullName,
        });
}
