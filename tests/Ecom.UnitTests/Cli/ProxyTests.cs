using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Services;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Ecom.UnitTests.Cli;

/// <summary>The command copes with what stands between it and the services.</summary>
public sealed class ProxyTests
{
    [Theory]
    [InlineData(200, "text/html", "Check the URL")]
    [InlineData(404, "text/html", "Check the URL")]
    [InlineData(413, "text/html", "at least 5 MB")]
    [InlineData(500, "text/html", "unable to reach the service")]
    [InlineData(500, "application/json", "unable to reach the service")]
    [InlineData(302, "text/html", "redirects to /login.")]
    public async Task A_page_of_a_proxy_is_explained_and_never_read_as_a_result(int status, string type, string text)
    {
        await using var proxy = await StartAsync(http =>
        {
            http.Response.Headers.Location = "/login?state=secret";
            return Results.Text(type == "text/html" ? "<html>" : """{"message":"down"}""", type, statusCode: status);
        });
        using var client = Connect(proxy);

        var error = await Assert.ThrowsAsync<SetupException>(() => client.GetAsync("fraud", "/v1/rules", default));

        Assert.Contains(text, error.Message);
        Assert.Contains(text, (await ServiceProbe.ReadAsync(client.Installation, "fraud", default)).Problem);
        Assert.Equal(8, await new Backlog(client).CountAsync(default));
    }

    [Fact]
    public async Task An_untrusted_certificate_is_named_as_the_cause()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        await using var proxy = await StartAsync(_ => Results.Json(new { }), certificate);
        using var client = Connect(proxy);
        var gateway = IngestionGateway.Connect(client.Address("ingestion"), "key", TimeProvider.System);

        string?[] messages =
        [
            (await Assert.ThrowsAsync<SetupException>(() => client.GetAsync("fraud", "/v1/rules", default))).Message,
            (await Assert.ThrowsAsync<SetupException>(() => gateway.SendEventsAsync([], default))).Message,
            (await ServiceProbe.ReadAsync(client.Installation, "fraud", default)).Problem,
        ];

        Assert.All(messages, message => Assert.Contains("certificate that is not trusted", message));
    }

    [Theory]
    [InlineData(2, 7)]
    [InlineData(1, 0)]
    public async Task The_backlog_covers_every_replica_that_the_balancer_selects(int selected, long expected)
    {
        var connections = new Dictionary<string, int>();
        await using var proxy = await StartAsync(http =>
        {
            connections.TryAdd(http.Connection.Id, connections.Count / 3 % selected);
            var replica = connections[http.Connection.Id];
            var data = new { orders = new { messages = 7 * replica, consumers = 2 } };
            return Results.Json(new { replica = $"{replica}", checks = new[] { new { name = "queues", data } } });
        });
        using var client = Connect(proxy);

        Assert.Equal(expected, Backlog.CountWaiting(await client.TryReadBacklogAsync("fraud", default)));
    }

    [Fact]
    public async Task A_read_is_retried_while_a_replica_restarts_and_a_change_is_not()
    {
        var requests = 0;
        await using var proxy = await StartAsync(_ => ++requests == 2 ? Results.Json(5) : Results.StatusCode(502));
        using var client = Connect(proxy);

        Assert.Equal(5, (int)await client.GetAsync<JsonNode>("training", "/v1/runs", default));
        await Assert.ThrowsAsync<SetupException>(() => client.PostAsync("training", "/v1/runs", null, default));
        Assert.Equal(3, requests);
    }

    [Fact]
    public async Task Status_sends_the_key_that_a_public_port_requires_and_names_failing_checks()
    {
        var checks = new[] { new { name = "redis", status = "Unhealthy", description = "Redis is down." } };
        await using var proxy = await StartAsync(http => http.Request.Headers["X-Api-Key"] == "key"
            ? Results.Json(new { checks }, statusCode: 503)
            : Results.Unauthorized());
        using var client = Connect(proxy);

        var status = await ServiceProbe.ReadAsync(client.Installation, "fraud", default);

        Assert.Equal((false, "Redis is down."), (status.Ready, status.Problem));
    }

    private static SystemClient Connect(WebApplication proxy) => new(Installation.FindRemote(name => name switch
    {
        "ECOM_URL" => $"{proxy.Urls.First()}/{{service}}",
        "ECOM_KEY" => "key",
        _ => null,
    })!);

    private static async Task<WebApplication> StartAsync(
        Func<HttpContext, IResult> respond, X509Certificate2? certificate = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(
            IPAddress.Loopback, 0, listen => _ = certificate is null ? listen : listen.UseHttps(certificate)));
        var proxy = builder.Build();
        proxy.Run(http => respond(http).ExecuteAsync(http));
        await proxy.StartAsync();
        return proxy;
    }
}
