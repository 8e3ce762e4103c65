using System.Diagnostics;
using System.Net;
using Ecom.Cli.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

[Trait("Category", "System")]
public sealed class ShutdownTests(Backends backends) : IClassFixture<Backends>, IDisposable
{
    private readonly Process _service = new();
    private readonly HttpClient _client = new();

    public void Dispose()
    {
        _service.Kill();
        _service.Dispose();
        _client.Dispose();
    }

    [Fact]
    public async Task During_the_delay_a_service_responds_but_is_not_ready()
    {
        await StartAsync(delay: "00:05:00");

        await TerminateAsync();

        await WaitForReadinessAsync(HttpStatusCode.ServiceUnavailable);
        using var response = await _client.GetAsync("/health/live");
        Assert.Equal((HttpStatusCode.OK, true), (response.StatusCode, response.Headers.ConnectionClose));
        await TerminateAsync();
        await Eventually.BeTrueAsync(() => _service.HasExited);
        Assert.Equal(0, _service.ExitCode);
    }

    [Fact]
    public async Task After_the_delay_a_service_exits()
    {
        await StartAsync(delay: "00:00:00.2");

        await TerminateAsync();

        await Eventually.BeTrueAsync(() => _service.HasExited);
        Assert.Equal(0, _service.ExitCode);
    }

    private async Task StartAsync(string delay)
    {
        var ports = new PortAllocator(new Dictionary<string, int>(), $"{Guid.NewGuid()}", PortAllocator.IsFree);
        _client.BaseAddress = new Uri($"http://127.0.0.1:{await ports.AssignAsync("ingestion", default)}");
        _service.StartInfo = new ProcessStartInfo("dotnet", ["Ecom.Ingestion.dll"])
        {
            WorkingDirectory = AppContext.BaseDirectory,
            Environment =
            {
                ["ASPNETCORE_URLS"] = $"{_client.BaseAddress}",
                ["ConnectionStrings__Postgres"] = (await backends.CreateDatabaseAsync("ingestion")).ConnectionString,
                ["ConnectionStrings__RabbitMq"] = $"{await backends.CreateVirtualHostAsync()}",
                ["Privacy__HashKey"] = Convert.ToBase64String(new byte[32]),
                ["Shutdown__Delay"] = delay,
            },
        };
        _service.Start();
        await WaitForReadinessAsync(HttpStatusCode.OK);
    }

    private Task<string> TerminateAsync() => ExternalCommand.RunAsync("sh", ["-c", $"kill {_service.Id}"], default);

    private Task WaitForReadinessAsync(HttpStatusCode status) => Eventually.BeTrueAsync(async () =>
    {
        try
        {
            using var response = await _client.GetAsync("/health/ready?brief=true");
            return response.StatusCode == status;
        }
        catch (HttpRequestException) when (!_service.HasExited)
        {
            return false;
        }
    });
}
