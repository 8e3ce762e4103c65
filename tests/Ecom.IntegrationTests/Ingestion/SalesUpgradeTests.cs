using Dapper;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Migrations;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

[Collection(nameof(IngestionFixture))]
public sealed class SalesUpgradeTests(IngestionFixture ingestion)
{
    [Fact]
    public async Task A_robots_order_counts_a_strict_import_opens_and_an_erasure_is_remembered()
    {
        const string Order = """
            {"event":"Order Completed","userId":"u","properties":{"order_id":"old","products":[{"sku":"a","price":5}]}}
            """;
        var database = await ingestion.CreateDatabaseAsync();
        Guid import;
        await using (var before = await ingestion.StartOnAsync(database))
        {
            using var api = new ImportApi(before);
            import = await api.CreateAsync(10);
            await IngestionFixture.SendAsync(before, "/v1/track", Order);
            await IngestionFixture.SendAsync(before, "/v1/customers/gone/erase", "{}", "privacy");
        }

        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        Assert.False((await new LogCoverageReader(source).ReadAsync(default)).HasErasures);
        await connection.ExecuteAsync("""
            update events set body = replace(body, '"isBot":false', '"isBot":true');
            update orders set history = replace(history, '"isBot":false', '"isBot":true');
            update imports set options = '{"strict": true, "currency": "EUR"}';
            drop table erased_orders, robot_orders;
            delete from schema_migrations where scriptname ~ 'imports_without_strict|erased_orders|robot_orders'
            """);

        await using var after = await ingestion.StartOnAsync(database);
        await after.Services.GetRequiredService<RobotOrderStore>().CorrectAsync(default);

        var change = Outbox.Deserialize<OrderChanged>(
            await connection.QuerySingleAsync<string>("select body from events where kind = 'OrderChanged'"));
        Assert.Equal((true, false), (change.Previous.Order!.Source.IsBot, change.Current.Order!.Source.IsBot));
        using var imports = new ImportApi(after);
        Assert.Equal("EUR", (await imports.GetAsync(import)).Options.Currency);
        Assert.True((await new LogCoverageReader(source).ReadAsync(default)).HasErasures);
    }
}
