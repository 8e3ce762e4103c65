using Ecom.Hosting.Jobs;
using Ecom.Ingestion.Vocabulary;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Products;

/// <summary>Loads the product index at startup, and then adds what other replicas write.</summary>
internal sealed class ProductIndexReader(
    NpgsqlDataSource database, ProductIndex index, ILogger<ProductIndexReader> logger)
    : PollingCache("the product ids", TimeSpan.FromSeconds(1), logger)
{
    private long _position;

    public override IReadOnlyList<string> Tables => ["products"];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        const int Limit = 5000;
        const string Sql = """
            select product_id, version, group_id, type, index_position, aliases from products
            where index_position > @after order by index_position limit @Limit
            """;

        List<(string Id, long Version, string? Group, string Type, long Position, string[]? Aliases)> rows;
        do
        {
            rows = await database.QueryAsync<(string, long, string?, string, long, string[]?)>(
                Sql, new { after = _position, Limit }, cancellation);
            foreach (var row in rows)
            {
                index.Add(row.Id, row.Version, row.Group, row.Type);
                index.AddAliases(row.Id, row.Aliases ?? []);
                _position = row.Position;
            }
        }
        while (rows.Count == Limit);
    }
}
