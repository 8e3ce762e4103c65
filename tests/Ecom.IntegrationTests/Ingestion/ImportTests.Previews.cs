using Dapper;
using Ecom.Import.Mappings;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

public sealed partial class ImportTests
{
    [Fact]
    public async Task The_preview_announces_every_row_that_the_import_then_rejects()
    {
        var id = await _api.UploadAsync($"""
            Order,Date,Customer ID,SKU,Quantity,Unit price,Currency
            {_id}-1,2026-03-14,k,MUG,1,5.00,GBP
            {_id}-2,2026-03-14,k,MUG,1,5.00,NOK
            {_id}-3,2926-03-14,k,MUG,1,5.00,GBP
            {_id}-4,2026-03-14,k,MUG,1,5.00,XYZ
            """);

        var preview = await _api.PreviewAsync(id);
        var result = await _api.RunAsync(id);

        Assert.Equal((3, 3), (preview.Report!.Rejected, result.Report!.Rejected));
        Assert.Contains(preview.Preview!.Summary, line => line.Contains("no_rate", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Sizes_that_share_a_SKU_replace_the_product_that_had_it_and_later_orders_find_them()
    {
        const string Listing = "Handle,Title,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price\n";
        await _api.ImportAsync($"{Listing}{_id},Boot,36,{_id},1,100");

        await _api.ImportAsync($"{Listing}{_id},Boot,36,{_id},1,100\n{_id},,37,{_id},2,100");
        var sales =
            await _api.ImportAsync($"Order,Date,SKU,Item name,Unit price\n{_id},2026-03-14,{_id},Boot - 37,100");

        Assert.Equal((1, 1), (sales.CatalogueMatch!.SoldLines, sales.CatalogueMatch.MatchedLines));
        Assert.Equal([" false 0", "-36 true 1", "-37 true 2"], await ingestion.ColumnAsync($"""
            select replace(product_id, '{_id}', '') || ' ' || active || ' ' || stock from products
            where product_id like '{_id}%' order by product_id collate "C"
            """));
    }

    [Fact]
    public async Task Mappings_and_previews_of_an_earlier_release_ask_what_they_had_assumed()
    {
        const string Saved = """
            insert into import_mappings values ('a', 'till.csv', 'ops', now(), '{"name": "orders", "holds": "orders",
              "isCommon": true, "header": ["Nr", "VAT"], "fields": {"order": "Nr", "includedTax": "VAT"}}');
            insert into imports (id, state, created_by, created_at, files_expire_at, options)
            values (gen_random_uuid(), 'ready', 'ops', now(), now() + interval '1 day', '{}');
            delete from schema_migrations where scriptname ~ '_open_mapping_questions'
            """;
        var database = await ingestion.CreateDatabaseAsync();
        await (await ingestion.StartOnAsync(database)).DisposeAsync();
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        await connection.ExecuteAsync(Saved);

        await using var upgraded = await ingestion.StartOnAsync(database);

        var json = await connection.QuerySingleAsync<string>("select mapping from import_mappings");
        var mapping = Assert.Single(MappingFile.Parse(json, "saved"));
        Assert.Equal(("tax", 0, 2), (Assert.Single(mapping.Ask!), mapping.Ignore!.Count, mapping.Fields.Count));
        Assert.Equal(1, await connection.QuerySingleAsync<int>("select revision from imports"));
    }
}
