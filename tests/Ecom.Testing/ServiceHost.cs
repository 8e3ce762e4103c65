using System.Diagnostics.Metrics;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Keys;
using Ecom.Hosting.Telemetry;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Metrics;

namespace Ecom.Testing;

/// <summary>Hosts a service in the test's process on a loopback port, with a key for every scope.</summary>
public sealed class ServiceHost : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly string _keyFile;

    private ServiceHost(WebApplication app, string keyFile)
    {
        _app = app;
        _keyFile = keyFile;
    }

    /// <summary>Where the service listens.</summary>
    public Uri Address => new(_app.Urls.First());

    /// <summary>The service's container.</summary>
    public IServiceProvider Services => _app.Services;

    /// <summary>The service's own log entries, and the warnings of its libraries.</summary>
    public ServiceLog Log => Services.GetServices<ILoggerProvider>().OfType<ServiceLog>().Single();

    /// <summary>Whether the service has not been told to stop.</summary>
    public bool IsRunning { get; private set; } = true;

    /// <summary>Returns the plain-text key of a scope, for example "test-ingest".</summary>
    public static string GetKey(string scope) => $"test-{scope}";

    /// <summary>
    /// Starts a service and waits until it serves requests and, if its broker is available, consumes messages.
    /// </summary>
    /// <param name="add">The service's Add method, for example <c>builder => builder.AddIngestion()</c>.</param>
    /// <param name="map">The service's Map method.</param>
    /// <param name="configuration">Addresses and options, keys with colons: "ConnectionStrings:Postgres".</param>
    /// <param name="address">Address to listen on; by default a free port of 127.0.0.1.</param>
    public static async Task<ServiceHost> StartAsync(
        Action<WebApplicationBuilder> add,
        Action<WebApplication> map,
        IReadOnlyDictionary<string, string?> configuration,
        Uri? address = null)
    {
        var keyFile = WriteKeyFile();
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions
        {
            ContentRootPath = AppContext.BaseDirectory,
            EnvironmentName = "Testing",

            // Otherwise each service watches every folder of the test program for changed settings.
            Args = ["--hostBuilder:reloadConfigOnChange=false"],
        });
        builder.Configuration.AddInMemoryCollection(new Dictionary<string, string?>
        {
            ["Keys:Path"] = keyFile,
            ["Keys:Own"] = GetKey(Scopes.Admin),
            ["Privacy:HashKey"] = Convert.ToBase64String(SHA256.HashData("test"u8)),
            ["Telemetry:SampleRatio"] = "1",
            // On a busy machine, a slow Redis must not degrade decisions.
            ["Fraud:RedisTimeout"] = "00:01:00",
            ["Training:LowPriority"] = "false",
            // A test that needs training sets its address.
            ["Services:Training"] = AbsentService.Address,
        });
        builder.Configuration.AddInMemoryCollection(configuration);
        builder.WebHost.UseUrls((address ?? new Uri("http://127.0.0.1:0")).ToString());
        builder.Logging.SetMinimumLevel(LogLevel.Warning);
        builder.Services.ConfigureOpenTelemetryMeterProvider(metrics => metrics.AddView(KeepSmall));
        add(builder);

        // It would compact the heap of all services in this process.
        builder.Services.Remove(builder.Services.FirstOrDefault(one => one.ImplementationType == typeof(IdleMemory))!);
        builder.Logging.AddProvider(new ServiceLog()).AddFilter<ServiceLog>("Ecom", LogLevel.Information);
        var app = builder.Build();

        // Otherwise a test would depend on how long its service has waited for it.
        app.Services.GetService<JobWaker>()?.IdleAfter = TimeSpan.MaxValue;
        map(app);
        try
        {
            await app.StartAsync();
        }
        catch
        {
            await app.DisposeAsync();
            File.Delete(keyFile);
            throw;
        }

        if (app.Services.GetService<IBusControl>() is { } bus && await HasBrokerAsync(app.Configuration))
        {
            // The service itself waits only a few seconds, and messages published before its queues exist are lost.
            await Eventually.ReadAsync(
                () => Task.FromResult(bus.CheckHealth()), health => health.Status == BusHealthStatus.Healthy);
        }

        return new ServiceHost(app, keyFile);
    }

    /// <summary>Creates a client with the key of a scope, or without a key if no scope is given.</summary>
    public HttpClient CreateClient(string? scope = null)
    {
        var client = new HttpClient(NoMetrics.CreateHandler()) { BaseAddress = Address };
        if (scope is not null)
        {
            client.DefaultRequestHeaders.Add("X-Api-Key", GetKey(scope));
        }

        return client;
    }

    /// <summary>Stops the service gracefully.</summary>
    public async ValueTask DisposeAsync()
    {
        IsRunning = false;
        await _app.StopAsync();
        await _app.DisposeAsync();
        File.Delete(_keyFile);
    }

    private static async Task<bool> HasBrokerAsync(IConfiguration configuration)
    {
        var address = new Uri(configuration.GetConnectionString("RabbitMq")!.Split(',')[^1]);
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(address.Host, address.Port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    // Each service reserves memory for every instrument in the process, by default about 300 kB per instrument.
    private static MetricStreamConfiguration? KeepSmall(Instrument instrument) =>
        TelemetryExtensions.GetView(instrument) is not null
            ? null // It has a view of its own.
            : new MetricStreamConfiguration { CardinalityLimit = 400 };

    private static string WriteKeyFile()
    {
        var keys = Scopes.All.Select(scope => new
        {
            client = $"client-{scope}",
            sha256 = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(GetKey(scope)))),
            scopes = new[] { scope },
        });
        var path = Path.GetTempFileName();
        File.WriteAllText(path, JsonSerializer.Serialize(new { keys }));
        return path;
    }
}
