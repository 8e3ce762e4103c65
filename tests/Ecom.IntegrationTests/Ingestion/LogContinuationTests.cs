using Dapper;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

[Collection(nameof(IngestionFixture))]
public sealed class LogContinuationTests(IngestionFixture ingestion)
{
    [Fact]
    public async Task A_log_restored_with_higher_transaction_ids_is_readable_and_continues_after_its_cursors()
    {
        // A dump of another server can contain transaction ids that this server has not reached.
        const string Move = """
            update events set transaction_id = (transaction_id::text::bigint + 1000000000)::text::xid8;
            update order_keys set transaction_id = (transaction_id::text::bigint + 1000000000)::text::xid8;
            update cursor_server set server = 'another';
            """;
        var database = await ingestion.CreateDatabaseAsync();
        await using (var before = await ingestion.StartOnAsync(database))
        {
            await SendAsync(before, "old-1", "old-2");
        }

        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        await connection.ExecuteAsync(Move);
        string? cursor;
        await using (var after = await ingestion.StartOnAsync(database))
        {
            (var old, cursor) = await ReadAsync(after, null);
            Assert.Equal(["old-1", "old-2"], old);
            await SendAsync(after, "new-1");
        }

        // A second start finds nothing to correct.
        await using var again = await ingestion.StartOnAsync(database);
        await SendAsync(again, "new-2");
        var (products, end) = await ReadAsync(again, cursor);
        Assert.Equal(["new-1", "new-2"], products);
        Assert.Empty((await ReadAsync(again, end)).Products);

        // A reader had continued after the dump was taken.
        Assert.Equal(["new-1", "new-2"], (await ReadAsync(again, "5000000000-7")).Products);
    }

    internal static async Task SendAsync(ServiceHost service, params string[] products)
    {
        foreach (var product in products)
        {
            var reply = await IngestionFixture.SendAsync(
                service, "/v1/batch", IngestionFixture.Batch(IngestionFixture.View(product, productId: product)));
            Assert.Equal(202, reply.Status);
        }
    }

    internal static async Task<(string[] Products, string? Next)> ReadAsync(
        ServiceHost service, string? after)
    {
        // Open transactions of other tests on the same server delay the visible end of the log.
        var page = await Eventually.ReadAsync(
            () => IngestionFixture.GetAsync(service, $"/v1/log?cursor={after}", "read"),
            response => response.GetProperty("caughtUp").GetBoolean());
        var products = page.GetProperty("messages").EnumerateArray()
            .SelectMany(message => message.GetProperty("body").GetProperty("interactions").EnumerateArray())
            .Select(interaction => interaction.GetProperty("productId").GetString()!);
        return ([.. products], page.GetProperty("next").GetString());
    }
}
