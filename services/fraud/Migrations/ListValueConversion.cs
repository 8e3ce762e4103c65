using Ecom.Fraud.Lists;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Migrations;

/// <summary>Gives list entries that were stored as they were typed the form that payments use.</summary>
internal sealed class ListValueConversion(NpgsqlDataSource database) : IConversion
{
    public const string Name = "list-values";

    // Of two spellings of one value, the entry that lasts longer stays.
    private const string Replace = """
        delete from list_entries where position = (
            select position from list_entries
            where list = @list and value in (@value, @normal)
            order by expires_at desc nulls first, position offset 1);
        update list_entries set value = @normal where list = @list and value = @value
        """;

    public async Task ConvertAsync(CancellationToken cancellation)
    {
        var entries = await database.QueryAsync<(string, string, string)>(
            "select list, entity, value from list_entries join lists on name = list", null, cancellation);
        foreach (var (list, entity, value) in entries)
        {
            if (CleanText.Clean(value) is { } clean && ListedText.Normalize(entity, clean) is { } normal
                && normal != value)
            {
                await database.ExecuteAsync(Replace, new { list, value, normal }, cancellation);
            }
        }
    }
}
