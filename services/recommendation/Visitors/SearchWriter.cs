using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Writes the table <c>visitor_searches</c>.</summary>
internal static class SearchWriter
{
    /// <summary>Writes searches in the open transaction.</summary>
    public static Task AddAsync(NpgsqlConnection connection, SearchRow[] searches, CancellationToken cancellation)
    {
        const string Sql = """
            insert into visitor_searches (visitor, text, is_category, at)
            select * from unnest(@Visitors, @Texts, @AreCategories, @Times)
            """;

        return searches.Length == 0 ? Task.CompletedTask : connection.ExecuteAsync(
            Sql,
            new
            {
                Visitors = Array.ConvertAll(searches, search => search.Visitor),
                Texts = Array.ConvertAll(searches, search => search.Text),
                AreCategories = Array.ConvertAll(searches, search => search.IsCategory),
                Times = Array.ConvertAll(searches, search => search.At.UtcDateTime),
            },
            cancellation);
    }
}
