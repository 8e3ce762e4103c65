using Ecom.Analytics.Stats;
using Ecom.Hosting.Http;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Searches;

/// <summary>Sums searches by term.</summary>
internal sealed class SearchReader(NpgsqlDataSource database, Shop shop)
{
    private const string Sums = """
        coalesce(sum(searches), 0)::bigint as searches,
        case when sum(searches) > sum(unknown_results) then sum(without_results)::bigint end as without_results,
        coalesce(sum(unknown_results), 0)::bigint as unknown_results,
        coalesce(sum(without_clicks), 0)::bigint as without_clicks,
        coalesce(sum(orders), 0)::bigint as orders, coalesce(sum(sales), 0)::bigint as sales
        """;

    private static readonly Dimension[] _summed = [Dimension.Channel, Dimension.Country, Dimension.Device];

    public static SortFields<string> SortFields { get; } = new(
        ("term", "term"),
        ("searches", "searches"),
        ("withoutResults", "without_results"),
        ("withoutClicks", "without_clicks"),
        ("orders", "orders"),
        ("sales", "sales"));

    /// <exception cref="BadHttpRequestException">The choice of terms or the sort field is unknown.</exception>
    public async Task<SearchReport> ReadAsync(
        Period period, Filters filters, SearchPage page, CancellationToken cancellation)
    {
        var counted = page.Only switch
        {
            null => "searches",
            "without_results" or "without_clicks" => page.Only,
            _ => throw new BadHttpRequestException("only must be without_results or without_clicks."),
        };
        var order = $"{(page.Sort is null ? $"{counted} desc" : SortFields.ToSql(page.Sort))}, term";
        var dimension = filters.Dimensions.FirstOrDefault();
        var arguments = WholeMonths.ToArguments(
            period, hasSums: dimension is null || (filters.Dimensions.Count == 1 && _summed.Contains(dimension)));
        arguments["dimension"] = dimension?.Name ?? "";
        arguments["values"] = dimension is null ? [""] : filters[dimension];
        (arguments["offset"], arguments["limit"]) = (page.Offset, page.Limit);
        var sql = $"""
            {WholeMonths.Settings};
            with terms as (
                select term, {Sums}
                from (
                    select term, searches, without_results, unknown_results, without_clicks, orders, sales
                    from monthly_searches where dimension = @dimension and value = any(@values) and {WholeMonths.Within}
                    union all
                    select term, 1, (results is not distinct from 0)::int, (results is null)::int,
                        (results is distinct from 0 and not clicked)::int, orders, sales
                    from searches s where {WholeMonths.Outside} and {filters.ToSql("s", arguments)}
                ) parts
                group by term
            )
            select '' as term, {Sums}, count(*) filter (where {counted} > 0) as total from terms
            union all
            (select *, null from terms where {counted} > 0 order by {order} offset @offset limit @limit)
            order by total, {order}
            """;

        var rows = await database.QueryAsync<TermRow>(sql, arguments, cancellation);
        var figures = rows.ConvertAll(row => new SearchFigures(
            row.Term, row.Searches, row.WithoutResults, row.UnknownResults, row.WithoutClicks, row.Orders, row.Sales));
        return new(shop.BaseCurrency, period.From, period.To, figures[0], figures[1..], rows[0].Total ?? 0);
    }

    private sealed record TermRow(
        string Term, long Searches, long? WithoutResults, long UnknownResults, long WithoutClicks, long Orders,
        long Sales, long? Total);
}

/// <summary>Which terms to list, and in which order.</summary>
internal sealed record SearchPage(string? Only, string? Sort, int Offset, int Limit);
