using Ecom.Contracts.Catalogue;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Sales;

/// <summary>Finds products by the words that find them in the catalogue.</summary>
internal sealed class SearchQuery(NpgsqlDataSource database)
{
    /// <summary>An SQL expression on a row of <c>products</c>: the text that is searched.</summary>
    public const string Text = """
        concat_ws(' ', product_id, name, category, group_id, group_name, keywords,
            jsonb_path_query_array(options, '$.*'))
        """;

    /// <summary>An SQL condition on <c>product_id</c>. A product outside the catalogue is found by its id.</summary>
    public const string Matches = $"""
        (@search::text is null or search_form(product_id) {TextSearch.HasAllWords}
            or product_id in (select product_id from products where search_form({Text}) {TextSearch.HasAllWords}))
        """;

    /// <summary>Returns the searched texts of a product that have no column of their own.</summary>
    public static string GetKeywords(ProductChanged product) => string.Join(
        ' ',
        [product.Brand, .. product.Names?.Values ?? [], .. product.Categories ?? [],
            .. product.Attributes?.Values ?? []]);

    /// <summary>Returns those of the given products that a search finds. Without a search, these are all.</summary>
    public async Task<HashSet<string>> FindAsync(
        string? search, IEnumerable<string> productIds, CancellationToken cancellation)
    {
        const string Sql = $"select product_id from unnest(@ids) as product_id where {Matches}";

        return search is null
            ? [.. productIds]
            : [.. await database.QueryAsync<string>(Sql, new { search, ids = productIds.ToArray() }, cancellation)];
    }
}
