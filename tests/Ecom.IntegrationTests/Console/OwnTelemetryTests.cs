using System.Text.Json;
using Ecom.Console;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Console;

public sealed class OwnTelemetryTests(Backends backends) : IClassFixture<Backends>
{
    // A loopback address that no other test uses, so that the port is still free when the console binds it.
    private static readonly System.Net.IPAddress _own = System.Net.IPAddress.Parse("127.0.0.2");

    [Fact]
    public async Task A_console_that_exports_to_itself_traces_its_api_and_neither_exports_nor_pages()
    {
        var database = await backends.CreateDatabaseAsync("console");
        var address = new Uri($"http://{_own}:{FreePort()}");
        await using var console = await ServiceHost.StartAsync(
            builder => builder.AddConsole(),
            app => app.MapConsole(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = database.ConnectionString,
                ["Console:FlushInterval"] = "00:00:00.020",
                ["OTEL_EXPORTER_OTLP_ENDPOINT"] = address.ToString(),
                ["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf",
                ["OTEL_EXPORTER_OTLP_HEADERS"] = $"X-Api-Key={ServiceHost.GetKey(Scopes.Ingest)}",
                ["OTEL_BSP_SCHEDULE_DELAY"] = "100",

                // The exporter receives the spans of all tests in the process, and drops them on overflow or timeout.
                ["OTEL_BSP_MAX_QUEUE_SIZE"] = "50000",
                ["OTEL_EXPORTER_OTLP_TIMEOUT"] = "60000",

                // A slow page is traced, and on a busy machine the first one is slow.
                ["Telemetry:SlowRequest"] = "00:01:00",
            },
            address);
        using var ops = console.CreateClient(Scopes.Ops);
        await ops.GetStringAsync("/login");
        await ops.GetFromJsonAsync<JsonElement>("/v1/traces?orderId=any");

        await Eventually.BeTrueAsync(async () => (await RequestsAsync(database, address)).Count > 0);

        // The spans of the first export, if it had any, arrive before those of a later request.
        await ops.GetFromJsonAsync<JsonElement>("/v1/traces?orderId=sentinel");
        var requests = await Eventually.ReadAsync(() => RequestsAsync(database, address), names => names.Count > 1);

        Assert.Equal(["GET /v1/traces", "GET /v1/traces"], requests);

        // Other tests in the process insert spans directly, in their own databases.
        const string Statements = "select name from spans where attributes ->> 'db.namespace' = current_database()";
        Assert.NotEmpty(await ReadAsync(database, Statements));
        Assert.Empty(await ReadAsync(database, Statements + " and attributes::text like '%into ' || 'spans%'"));
    }

    // Other hosts in the test process also create spans, so filter by address and port.
    private static Task<List<string>> RequestsAsync(TestDatabase database, Uri address) => ReadAsync(
        database,
        $"""
        select name from spans
        where scope = 'Microsoft.AspNetCore' and attributes ->> 'server.port' = '{address.Port}'
          and attributes ->> 'server.address' = '{address.Host}'
        """);

    private static async Task<List<string>> ReadAsync(TestDatabase database, string sql)
    {
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await using var reader = await command.ExecuteReaderAsync();
        var found = new List<string>();
        while (await reader.ReadAsync())
        {
            found.Add(reader.GetString(0));
        }

        return found;
    }

    private static int FreePort()
    {
        using var listener = new System.Net.Sockets.TcpListener(_own, 0);
        listener.Start();
        return ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
    }
}
