using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Analytics.Sales;
using Ecom.Contracts;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Migrations;

/// <summary>Gives ledger entries to the orders that were stored with plain amounts.</summary>
internal sealed class OrderEntryConversion(NpgsqlDataSource database) : IConversion
{
    public const string Name = "order-entries";

    private const string Read = """
        select order_key, ledger from orders
        where order_key > @after and (ledger like '%"Amounts":{%' or ledger like '%"Alone":{%')
        order by order_key limit 2000
        """;

    private const string Write = """
        update orders set ledger = converted from unnest(@keys, @before, @ledgers) as page (key, before, converted)
        where order_key = key and ledger = before
        """;

    public async Task ConvertAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var after = "";
        while (await connection.QueryAsync<(string Key, string Json)>(Read, new { after }, cancellation, 0)
            is [.., var last] page)
        {
            var (keys, before) = (page.ConvertAll(row => row.Key), page.ConvertAll(row => row.Json));
            var ledgers = before.ConvertAll(Convert);
            await connection.ExecuteAsync(Write, new { keys, before, ledgers }, cancellation);
            after = last.Key;
        }
    }

    private static string Convert(string json)
    {
        var record = JsonNode.Parse(json)!;
        if (record["Order"] is { } order && order["Amounts"].Deserialize<EarlierAmounts>() is { } amounts)
        {
            order["Entries"] = JsonSerializer.SerializeToNode(
                amounts.ToEntries((DateTimeOffset)order["At"]!, (long?)order["Paid"] ?? 0));
        }

        JsonNode?[] lists = [record["Refunds"], record["Orderless"]?["Refunds"]];
        foreach (var refund in lists.OfType<JsonArray>().SelectMany(list => list))
        {
            if (refund!["Alone"].Deserialize<EarlierAmounts>() is { } alone)
            {
                refund["Lines"] = JsonSerializer.SerializeToNode(alone.ToLines(refund["Total"].Deserialize<Money>()!));
            }
        }

        return OrderRecord.Parse(record.ToJsonString()).ToJson();
    }
}
