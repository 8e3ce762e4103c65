using System.Net;
using System.Net.Sockets;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Console;
using Ecom.Console.Accounts;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Npgsql;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A console with its own settings and an empty database, for what would disturb the shared shop.</summary>
internal sealed class OwnConsole(DemoShop shop) : IAsyncDisposable
{
    private readonly string _database = $"console_{Guid.NewGuid():N}";
    private ServiceHost? _host;

    public Uri Address { get; } = FindFreeAddress();

    /// <summary>Starts the console, or restarts it on the same database.</summary>
    public async Task StartAsync(params (string Name, string? Value)[] settings)
    {
        var connection = new NpgsqlConnectionStringBuilder(
            new PostgresServer(shop.Instance, durable: true).ConnectionString)
        {
            Database = _database,
        };
        if (_host is null)
        {
            await shop.ConsoleDatabase.ExecuteAsync($"create database {_database}", null, default);
            await using var database = NpgsqlDataSource.Create(connection);
            await database.ExecuteAsync("create schema console", null, default);
        }
        else
        {
            await _host.DisposeAsync();
        }

        var program = ServicePrograms.BuiltProgram(ServiceDefinition.All.Single(service => service.Name == "console"));
        var configuration = new Dictionary<string, string?>(settings.ToDictionary())
        {
            ["ConnectionStrings:Postgres"] = connection.ConnectionString,
            ["Services:Console"] = Address.AbsoluteUri,
            ["Telemetry:SampleRatio"] = "0",
            ["StaticWebAssets"] = Path.ChangeExtension(program, "staticwebassets.runtime.json"),
        };
        _host = await ServiceHost.StartAsync(
            builder => builder.AddConsole(), app => app.MapConsole(), configuration, Address);
    }

    public HttpClient CreateAdminClient() => _host!.CreateClient(Scopes.Admin);

    /// <returns>The path of the invitation.</returns>
    public async Task<string> InviteAsync(string email, string role)
    {
        using var admin = CreateAdminClient();
        using var response = await admin.PostAsJsonAsync("/v1/people", new InvitationRequest(email, [role]));
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<OneTimeLink>())!.Path;
    }

    public Task DropDatabaseAsync() => shop.ConsoleDatabase.ExecuteAsync(
        $"drop database if exists {_database} with (force)", null, default, timeoutSeconds: 0);

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
        {
            await _host.DisposeAsync();
        }

        await DropDatabaseAsync();
    }

    private static Uri FindFreeAddress()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return new Uri($"http://{listener.LocalEndpoint}");
    }
}
