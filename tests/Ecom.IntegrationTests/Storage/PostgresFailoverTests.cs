using System.Text;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Cli.Commands;
using Ecom.Cli.Doctor;
using Ecom.Cli.Infrastructure;
using Ecom.Fraud;
using Ecom.Ingestion;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

[Trait("Category", "System")]
public sealed class PostgresFailoverTests(Backends backends) : IClassFixture<Backends>, IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Log_readers_get_new_events_from_a_lagging_standby_or_a_snapshot(bool isStandby)
    {
        var primary = await backends.StartOwnPostgresAsync();
        var settings = await CreateSettingsAsync(primary, "ingestion");
        await using (var first = await StartAsync())
        {
            await LogContinuationTests.SendAsync(first, "kept");
        }

        var copy = await backends.StartCopyAsync(primary, isStandby);
        await (isStandby ? StopReplicationAsync(copy) : copy.StopAsync());
        settings["ConnectionStrings:Postgres"] += ListHosts(copy, primary);
        await using var service = await StartAsync();
        await LogContinuationTests.SendAsync(service, "lost-1");
        await primary.ExecuteAsync("do 'begin for i in 1..5000 loop perform txid_current(); commit; end loop; end'");
        await LogContinuationTests.SendAsync(service, "lost-2");
        var (seen, cursor) = await LogContinuationTests.ReadAsync(service, null);
        Assert.Equal(["kept", "lost-1", "lost-2"], seen);

        await primary.StopAsync();
        await Eventually.ReadAsync(SendNewAsync, reply => reply.Status == 503);
        await (isStandby ? copy.ExecuteAsync("select pg_promote()") : copy.StartAsync());
        await Eventually.ReadAsync(SendNewAsync, reply => reply.Status == 202);

        Assert.Equal(["new"], (await LogContinuationTests.ReadAsync(service, cursor)).Products);
        Assert.Equal(["kept", "new"], (await LogContinuationTests.ReadAsync(service, null)).Products);

        Task<ServiceHost> StartAsync() =>
            ServiceHost.StartAsync(app => app.AddIngestion(), app => app.MapIngestion(), settings);

        Task<Reply> SendNewAsync() => IngestionFixture.SendAsync(
            service, "/v1/batch", IngestionFixture.Batch(IngestionFixture.View("new", productId: "new")));
    }

    [Fact]
    public async Task Alerts_and_the_command_follow_the_primary()
    {
        var primary = await backends.StartOwnPostgresAsync();
        var settings = await CreateSettingsAsync(primary, "fraud");
        var standby = await backends.StartCopyAsync(primary, isStandby: true);
        settings["ConnectionStrings:Postgres"] += ListHosts(standby, primary);
        settings["Fraud:Rules:device_crowd:When"] = "amount > 1";
        settings["Fraud:Rules:device_crowd:Action"] = "Review";
        settings["Fraud:Rules:device_crowd:Weight"] = "0.6";
        settings["Fraud:Rules:device_crowd:Text"] = "Many customers use the device.";
        await using var fraud = await ServiceHost.StartAsync(app => app.AddFraud(), app => app.MapFraud(), settings);
        using var client = fraud.CreateClient("admin");
        await AssertCommandWorksAsync(primary.ConnectionString + ListHosts(standby, primary));
        await using var source = new NpgsqlConnection(primary.ConnectionString);
        await using var target = new NpgsqlConnection(standby.ConnectionString);
        var written = await source.ExecuteScalarAsync<string>("select pg_current_wal_insert_lsn()::text");
        await Eventually.BeTrueAsync(() => target.ExecuteScalarAsync<bool>(
            "select pg_last_wal_replay_lsn() >= @written::pg_lsn", new { written }));
        await StopReplicationAsync(standby);
        await RaiseAlertAsync(fraud, client, "pay-lost");
        var cursor = (await client.GetFromJsonAsync<JsonNode>("/v1/alerts"))!["next"];

        await primary.StopAsync();
        await standby.ExecuteAsync("select pg_promote()");
        await RaiseAlertAsync(fraud, client, "pay-new");

        var page = await client.GetStringAsync($"/v1/alerts?cursor={cursor}");
        Assert.Contains("pay-new", page, StringComparison.Ordinal);
        Assert.DoesNotContain("pay-lost", await client.GetStringAsync("/v1/alerts"), StringComparison.Ordinal);
    }

    // An alert reaches the queue only through a job that holds a lease and listens for notifications.
    private static async Task RaiseAlertAsync(ServiceHost fraud, HttpClient client, string id)
    {
        await Eventually.BeTrueAsync(async () =>
        {
            using var response = await client.PostAsJsonAsync(
                "/v1/assess", new { paymentId = id, customerId = id, amount = 2500, currency = "GBP" });
            return response.IsSuccessStatusCode;
        });
        var broker = fraud.Services.GetRequiredService<Broker>();
        await Eventually.ReadAsync(() => broker.ReadQueueAsync("fraud-alerts", default), queue => queue is not null);
        await using var channel = await broker.OpenChannelAsync(default);
        await Eventually.BeTrueAsync(async () => await channel.BasicGetAsync("fraud-alerts", autoAck: true) is { } got
            && Encoding.UTF8.GetString(got.Body.Span).Contains(id, StringComparison.Ordinal));
    }

    private async Task AssertCommandWorksAsync(string hosts)
    {
        var given = GivenAddresses.FromEnvironment(name => name == "ECOM_POSTGRES" ? hosts : null);
        var findings = await DoctorCommand.CheckAsync(given, 1, default);
        Assert.DoesNotContain(findings, finding => finding.Status == FindingStatus.Error);
        Assert.Contains(findings, finding => finding.Message == "Replication is asynchronous. Standbys: 1.");

        await ServiceDatabase.EnsureAsync(given.Postgres!, "ecom", [new("extra", "extra", "password")], default);
        await using var connection = new NpgsqlConnection($"{given.Postgres};Database=ecom;Pooling=false");
        await connection.OpenAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        var snapshot = await connection.ExecuteScalarAsync<string>("select pg_export_snapshot()");
        await new PostgresTools(given.Postgres!).DumpAsync("ecom", ["extra"], [], snapshot!, $"{_folder}/x", default);
    }

    private static string ListHosts(OwnPostgres first, OwnPostgres second) =>
        $";Host={first.Host},{second.Host};Host Recheck Seconds=1";

    private static async Task StopReplicationAsync(OwnPostgres standby)
    {
        await standby.ExecuteAsync("alter system set primary_conninfo = ''");
        await standby.StopAsync();
        await standby.StartAsync();
    }

    private async Task<Dictionary<string, string?>> CreateSettingsAsync(OwnPostgres server, string schema) => new()
    {
        ["ConnectionStrings:Postgres"] = (await server.CreateDatabaseAsync(schema)).ConnectionString,
        ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
        ["ConnectionStrings:RabbitMq"] = $"{await backends.CreateVirtualHostAsync()}",
        ["Services:Ingestion"] = AbsentService.Address,
        ["Storage:Path"] = _folder,
    };
}
