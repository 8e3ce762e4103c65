using System.Net;
using Ecom.Fraud;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Event streams send heartbeats, are limited in number and do not block shutdown.</summary>
public sealed class StreamLimitTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_stream_over_the_limit_is_rejected_and_shutdown_ends_the_others()
    {
        var configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("fraud")).ConnectionString,
            ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
            ["Fraud:Alerts:MaxStreams"] = "1",
        };
        var fraud = await ServiceHost.StartAsync(app => app.AddFraud(), app => app.MapFraud(), configuration);
        using var client = fraud.CreateClient(Scopes.Fraud);
        using var open = await OpenAsync(client);
        using (var rejected = await OpenAsync(client))
        {
            Assert.Equal(HttpStatusCode.ServiceUnavailable, rejected.StatusCode);
            Assert.NotNull(rejected.Headers.RetryAfter);
        }

        using var reader = new StreamReader(await open.Content.ReadAsStreamAsync());
        Assert.Equal("retry: 2000", await reader.ReadLineAsync());
        Assert.Equal("", await reader.ReadLineAsync());
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(3));
        Assert.Equal(": still here", await reader.ReadLineAsync(timeout.Token));
        var rest = reader.ReadToEndAsync();
        var stopping = fraud.DisposeAsync().AsTask();

        // The stream ends gracefully. An aborted stream could not be read to its end.
        Assert.Equal("", (await rest.WaitAsync(TimeSpan.FromMinutes(3))).Trim());
        await stopping.WaitAsync(TimeSpan.FromMinutes(3));
    }

    private static Task<HttpResponseMessage> OpenAsync(HttpClient client) =>
        client.GetAsync("/v1/alerts/stream", HttpCompletionOption.ResponseHeadersRead);
}
