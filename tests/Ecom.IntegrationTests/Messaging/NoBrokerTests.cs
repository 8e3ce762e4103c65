using System.Net;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>
/// A service whose broker is down still serves HTTP, and consumes its messages once the broker is up.
/// </summary>
public sealed class NoBrokerTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_service_that_starts_without_the_broker_is_ready_and_consumes_later()
    {
        var broker = await backends.StartOwnBrokerAsync();
        await using var service = await TrialService.StartAsync(backends, broker.Address);
        await service.StopAsync();
        await broker.StopAsync();

        await service.StartAsync();

        using (var client = service.CreateClient(scope: null))
        using (var ready = await client.GetAsync("/health/ready"))
        {
            Assert.Equal(HttpStatusCode.OK, ready.StatusCode);
            Assert.Contains("RabbitMQ cannot be reached", await ready.Content.ReadAsStringAsync());
            var probe = await service.GetAsync("/health/ready?brief=true");
            var checkNames = probe.GetProperty("checks").EnumerateArray().Select(check => check.GetProperty("name"));
            Assert.Equal(["jobs", "postgres", "proxy"], checkNames.Select(name => name.GetString()).Order());
        }

        await broker.StartAsync();
        await service.PublishAsync("later");
        await Eventually.BeTrueAsync(async () => (await service.ReadEffectsAsync()).Length == 1);
    }
}
