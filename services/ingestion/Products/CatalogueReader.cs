using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Products;

/// <summary>A product as the shop last described it.</summary>
internal sealed record CatalogueEntry
{
    /// <summary>The shop's id of the product.</summary>
    public required string ProductId { get; init; }

    /// <summary>The name of the product.</summary>
    public required string Name { get; init; }

    /// <summary>The brand.</summary>
    public string? Brand { get; init; }

    /// <summary>The category path.</summary>
    public string? Category { get; init; }

    /// <summary>The price in minor units of its currency.</summary>
    public long? Price { get; init; }

    /// <summary>The ISO 4217 code of the price's currency.</summary>
    public string? Currency { get; init; }

    /// <summary>The number of units that the shop last reported as in stock.</summary>
    public int? Stock { get; init; }

    /// <summary>Whether the product is on sale.</summary>
    public required bool Active { get; init; }
}

/// <summary>Searches the catalogue.</summary>
internal sealed class CatalogueReader(NpgsqlDataSource database)
{
    public static readonly SortFields<string> SortFields = new(
        ("name", "lower(name)"), ("category", "category"), ("price", "price_minor"), ("stock", "stock"));

    private const string Matching = """
        from products
        where (cardinality(@ids) = 0 or product_id = any(@ids))
          and (product_id = @search or not exists (
              select from unnest(@words) word
              where strpos(lower(concat_ws(' ', product_id, name, brand, category)), lower(word)) = 0))
        """;

    public async Task<(IReadOnlyList<CatalogueEntry> Products, long Total)> ListAsync(
        string search, string[] ids, string sort, int offset, int limit, CancellationToken cancellation)
    {
        var words = search.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var arguments = new { search, words, ids, offset, limit };
        var products = await database.QueryAsync<CatalogueEntry>(
            $"""
            select product_id, name, brand, category, price_minor as price, price_currency as currency, stock, active
            {Matching}
            order by product_id = @search desc, {SortFields.ToSql(sort)}, product_id offset @offset limit @limit
            """,
            arguments,
            cancellation);
        var total = await database.ExecuteScalarAsync<long>($"select count(*) {Matching}", arguments, cancellation);
        return (products, total);
    }
}
