using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Products;

/// <summary>Selects products. An empty or null condition matches all of them.</summary>
internal sealed record CatalogueFilter(string Search, string[] Ids, string? Group, string? Category)
{
    public bool? Listed { get; init; }

    public string? ListedReason { get; init; }
}

/// <summary>Searches the catalogue.</summary>
internal sealed class CatalogueReader(NpgsqlDataSource database)
{
    public static readonly SortFields<string> SortFields = new(
        ("name", "lower(name)"), ("category", "category"), ("price", "price_minor"), ("stock", "stock"));

    private const string HasWords = $"""
        (product_id = @Search or search_form(concat_ws(' ', product_id, name, brand, category, group_id, group_name,
                array_to_string(other_categories, ' '), array_to_string(aliases, ' '),
                jsonb_path_query_array(names, '$.*'),
                jsonb_path_query_array(options, '$.*'), jsonb_path_query_array(attributes, '$.*')))
            {TextSearch.HasAllWords})
        """;

    private const string InCategory = """
        exists (
            select from unnest(other_categories || category) as path
            where starts_with(lower(path) || ' / ', lower(@Category) || ' / '))
        """;

    private const string HasReason = $"""
        @ListedReason = case when listed_choice is not null then '{ListingReasons.Choice}'
            when listed is not null then '{ListingReasons.Shop}' else inference end
        """;

    public async Task<CatalogueEntry?> FindAsync(string id, CancellationToken cancellation) =>
        await database.QueryAsync<(string, DateTime?, DateTime?)>(
            $"{ProductRow.Select} from products p where product_id = @id", new { id }, cancellation) is [var row]
            ? CatalogueEntries.From(ProductRow.Parse(row))
            : null;

    /// <summary>Reads the products that follow an id, in the order of their ids.</summary>
    public async Task<IReadOnlyList<ProductRow>> ReadAfterAsync(string id, int limit, CancellationToken cancellation)
    {
        const string Sql =
            $"{ProductRow.Select} from products p where product_id > @id order by product_id limit @limit";

        var rows = await database.QueryAsync<(string, DateTime?, DateTime?)>(Sql, new { id, limit }, cancellation);
        return rows.ConvertAll(ProductRow.Parse);
    }

    public async Task<(IReadOnlyList<CatalogueEntry> Products, long Total)> ListAsync(
        CatalogueFilter filter, string sort, int offset, int limit, CancellationToken cancellation)
    {
        var matching = $"""
            from products
            where {(filter.Ids.Length > 0 ? "product_id = any(@Ids)" : "true")}
              and {(filter.Group is not null ? "group_id = @Group" : "true")}
              and {(filter.Category is not null ? InCategory : "true")}
              and {(filter.Listed is not null ? $"{ProductRow.IsListedSql} = @Listed" : "true")}
              and {(filter.ListedReason is not null ? HasReason : "true")}
              and {(filter.Search.Length > 0 ? HasWords : "true")}
            """;
        var order = $"order by product_id = @Search desc, {SortFields.ToSql(sort)}, product_id";
        var arguments = new
        {
            filter.Search, filter.Ids, filter.Group, filter.Category, filter.Listed, filter.ListedReason, offset, limit,
        };
        var rows = await database.QueryAsync<(string, DateTime?, DateTime?)>(
            $"{ProductRow.Select} from (select * {matching} {order} offset @offset limit @limit) p {order}",
            arguments,
            cancellation);
        var total = await database.ExecuteScalarAsync<long>($"select count(*) {matching}", arguments, cancellation);
        return ([.. rows.Select(ProductRow.Parse).Select(CatalogueEntries.From)], total);
    }
}
