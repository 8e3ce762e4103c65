using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ecom.Lab.Browser;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Playwright;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

public sealed partial class ComposeTests
{
    private const string ConsoleUrl = $"https://{ComposeStack.Domain}";
    private const string ApiUrl = $"https://api.{ComposeStack.Domain}";

    // The proxy sees this machine at the address of its network's gateway.
    private const string OwnAddress = $"{ComposeStack.ProxyNetwork}.1";

    [Fact]
    public async Task A_snippet_from_the_public_console_sends_events_through_the_proxy()
    {
        var snippet = "";
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        await using var site = builder.Build();
        site.Urls.Add("http://127.0.0.1:0");
        site.MapGet("/home", () => Results.Content(snippet, "text/html"));
        await site.StartAsync();
        using var client = stack.Connect();
        using var http = await ConnectToProxyAsync();
        await using var browser = await ConsoleBrowser.StartAsync(client, stack.HttpsPort, _ => { }, default);
        var tab = await browser.OpenTabAsync();

        await ConsoleBrowser.LoadAsync(tab, "/connect");
        await tab.GetByRole(AriaRole.Button, new() { Name = "Wait for consent" }).ClickAsync();
        await tab.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await tab.GetByText("Visitors are tracked only after").WaitForAsync();
        await Eventually.ReadAsync(
            () => tab.GetByLabel("Public address of ingestion").InputValueAsync(), url => url == $"{ApiUrl}/ingestion");
        await tab.GetByLabel("Shop system").SelectOptionAsync("Another website");
        await tab.GetByLabel("Your shop's address").FillAsync(site.Urls.Single());
        await tab.GetByText("Create snippet").ClickAsync();
        snippet = await tab.Locator("pre").InnerTextAsync();
        var key = snippet.Split("key: \"")[1].Split('"')[0];
        await Eventually.BeTrueAsync(async () =>
            await GetStatusAsync(http, $"{ApiUrl}/ingestion/v1/projects/{key}/settings") == HttpStatusCode.OK);
        await tab.GotoAsync($"{site.Urls.Single()}/home");
        await tab.EvaluateAsync("ecomConsent(true)");

        var visitor = await tab.EvaluateAsync<string>("JSON.parse(localStorage['ecom.id'])");
        var query = $"select kind from ingestion.events where anonymous_id = '{visitor}'";
        await Eventually.ReadAsync(
            () => stack.ComposeAsync("exec", "postgres", "psql", "-U", "postgres", "ecom", "-Atc", query),
            kinds => kinds == "PageViewed");
        Assert.Contains($"{ApiUrl}/recommendation", snippet, StringComparison.Ordinal);
        var signIns = await client.GetAsync("console", "/v1/audit", default);
        Assert.Contains($"\"{OwnAddress}\"", signIns!.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_proxy_can_name_a_visitor()
    {
        const string Route = "/v1/recommendations?placement=home";
        using var client = stack.Connect();
        using var visitor = await ConnectToProxyAsync("browser");
        using var direct = client.Connect();

        await VisitAsync(visitor, $"{ApiUrl}/recommendation{Route}");
        Assert.Equal("Healthy", (await ReadCheckAsync("recommendation", "proxy")).Status);

        await VisitAsync(direct, $"{client.Address("recommendation", Route)}");
        Assert.Equal("Degraded", (await ReadCheckAsync("recommendation", "proxy")).Status);
        await stack.ComposeAsync("up", "--wait", "--no-deps", "--force-recreate", "recommendation");

        static async Task VisitAsync(HttpClient http, string url)
        {
            http.DefaultRequestHeaders.Add("X-Forwarded-For", "203.0.113.5");
            for (var visit = 0; visit < 10; visit++)
            {
                Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(http, url));
            }
        }
    }

    [Theory]
    [InlineData(ConsoleUrl, "/metrics /METRICS/ //metrics /%6detrics /health/ready /docs /openapi/v1.json")]
    [InlineData(ConsoleUrl, "/v1/traces /v1/logs /V1/keys /v1/traces/..%2F..%2Ftoday /.well-known/jwks.json")]
    [InlineData($"{ApiUrl}/ingestion", "/metrics /health/ready /v1/log /v1/connectors /v1/orders/..%2Ftrack")]
    [InlineData(ApiUrl, "/recommendation/v1/rules /fraud/v1/cases /training/v1/runs /analytics/v1/stats")]
    public async Task Internal_routes_end_at_the_proxy_even_with_the_admin_key(string address, string paths)
    {
        using var http = await ConnectToProxyAsync("admin");
        var asWritten = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };
        foreach (var path in paths.Split())
        {
            using var response = await http.GetAsync(new Uri(address + path, asWritten));

            // Caddy adds Via to what a service has answered.
            Assert.Equal((path, HttpStatusCode.NotFound, 0), (path, response.StatusCode, response.Headers.Via.Count));
        }
    }

    [Theory]
    [InlineData(ConsoleUrl, "/mcp /login")]
    [InlineData($"{ApiUrl}/ingestion", "/v1/t /v1/track /v1/events /mp/collect /sourceConfig/ /ecom-shopify.js")]
    [InlineData($"{ApiUrl}/recommendation", "/v1/recommendations/rank")]
    public async Task Public_routes_reach_their_service(string address, string paths)
    {
        using var http = await ConnectToProxyAsync();
        foreach (var path in paths.Split())
        {
            using var response = await http.PostAsync(address + path, null);

            Assert.True(response.Headers.Via.Count > 0, path);
        }
    }

    [Fact]
    public async Task A_vendor_reaches_the_webhook_address_that_its_connector_shows()
    {
        using var client = stack.Connect();
        using var http = await ConnectToProxyAsync();
        var connectorId = $"shop-{Guid.NewGuid():n}"[..12];
        var connector = await client.PostAsync(
            "ingestion",
            "/v1/connectors",
            new { connectorId, vendor = "woocommerce", webhookSecret = "a-long-random-text-of-the-shop" },
            default);
        var url = $"{connector!["webhooks"]!["url"]}";
        var signature = HMACSHA256.HashData("a-long-random-text-of-the-shop"u8, "{}"u8);
        http.DefaultRequestHeaders.Add("X-WC-Webhook-Signature", Convert.ToBase64String(signature));
        http.DefaultRequestHeaders.Add("X-WC-Webhook-Topic", "coupon.created");

        using var response = await http.PostAsJsonAsync(url, new { });

        Assert.Equal($"{ApiUrl}/ingestion/v1/connectors/{connectorId}/webhook", url);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task Only_a_listed_server_of_the_shop_can_have_payments_assessed()
    {
        const string Url = $"{ApiUrl}/fraud/v1/assess";
        var payment = new { paymentId = "remote", customerId = "remote", amount = 700, currency = "GBP" };
        using var http = await ConnectToProxyAsync("checkout");
        using var refused = await http.PostAsJsonAsync(Url, payment);

        await stack.ComposeWithAsync(
            $"proxy: {{ environment: {{ SHOP_SERVERS: 192.0.2.0/24 {OwnAddress} }} }}",
            "up", "--wait", "--no-deps", "proxy");
        using var assessed = await http.PostAsJsonAsync(Url, payment);
        await stack.ComposeAsync("up", "--wait", "--no-deps", "proxy");

        Assert.EndsWith(
            $"add {OwnAddress} to SHOP_SERVERS.", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, assessed.StatusCode);
    }

    [Theory]
    [InlineData("secrets", ConsoleUrl, "PUBLIC_DOMAIN must be a host name")]
    [InlineData("proxy", "", "PUBLIC_DOMAIN: Set it in .env.")]
    public async Task A_wrong_or_missing_domain_is_explained(string container, string domain, string expected)
    {
        var failure = await Assert.ThrowsAsync<SetupException>(() => stack.ComposeWithAsync(
            "proxy: { networks: !reset null, network_mode: none }",
            "run", "--rm", "--no-deps", "--env", $"PUBLIC_DOMAIN={domain}", container));

        Assert.Contains(expected, failure.Message, StringComparison.Ordinal);
    }

    private static async Task<HttpStatusCode> GetStatusAsync(HttpClient http, string url)
    {
        using var response = await http.GetAsync(url);
        return response.StatusCode;
    }

    /// <summary>Creates a client that sends every request to the proxy, and trusts only its local CA.</summary>
    private async Task<HttpClient> ConnectToProxyAsync(string? key = null)
    {
        var root = await stack.ComposeAsync("exec", "proxy", "cat", "/data/caddy/pki/authorities/local/root.crt");
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectCallback = async (_, cancellation) =>
            {
                var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(IPAddress.Loopback, stack.HttpsPort, cancellation);
                return new NetworkStream(socket, ownsSocket: true);
            },
        };
        handler.SslOptions.CertificateChainPolicy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { X509Certificate2.CreateFromPem(root) },
            RevocationMode = X509RevocationMode.NoCheck,
        };
        var http = new HttpClient(handler);
        if (key is not null)
        {
            http.DefaultRequestHeaders.Add("X-Api-Key", stack.Secrets.ReadClearKeys()[key]);
        }

        return http;
    }
}
