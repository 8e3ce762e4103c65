using Dapper;
using Ecom.Cli.Backup;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

[Collection("System")]
[Trait("Category", "System")]
public sealed class OlderBackupTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-").FullName;
    private readonly InstanceDirectory _instance = new(Path.Combine(Repository.OwnTestInstances, "older-backup"));

    [Fact]
    public async Task A_backup_without_analytics_is_restored_and_analytics_fills_itself()
    {
        var (up, backup) = (new UpOptions { Built = true, OwnServers = true }, Path.Combine(_folder, "monday"));
        await new EcomSystem(_instance).UpAsync(up, _ => { }, default);
        using var client = new SystemClient(_instance);
        var products = new[] { new { product_id = "mug", price = 12.5 } };
        var order = new { userId = "ann", @event = "Order Completed", properties = new { order_id = "1", products } };
        var view = new { userId = "ann", @event = "Product Viewed", properties = products[0] };
        await client.PostAsync("ingestion", "/v1/track", view, default);
        await client.PostAsync("ingestion", "/v1/track", order, default);
        await new Backlog(client).DrainAsync(_ => { }, default);
        await _instance.Processes.StopAsync("analytics", InstanceProcesses.Kill, TimeSpan.Zero, default);
        var postgres = new PostgresServer(_instance, durable: true).ConnectionString;
        await using (var database = new NpgsqlConnection($"{postgres};Pooling=false;Database={EcomSystem.Database}"))
        {
            await database.ExecuteAsync("drop owned by ecom_analytics cascade; drop role ecom_analytics");
        }

        await new SystemBackup(new InstanceFiles(_instance), postgres, TimeProvider.System)
            .RunAsync(backup, BackupSecrets.GetPath(backup), _ => { }, default);
        await new SystemRestore(_instance)
            .RunAsync(backup, new RestoreOptions { Up = up, Replace = true }, _ => { }, default);

        // The restore sends the order again, but the view can only come from the log.
        var totals = (await client.GetAsync("analytics", "/v1/stats?metrics=net_sales,visits", default))!["totals"]!;
        Assert.Equal((1250, 1), ((double)totals["net_sales"]!, (double)totals["visits"]!));
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await EcomSystem.RemoveAsync(_instance.Root, default);
        Directory.Delete(_folder, recursive: true);
    }
}
