using Dapper;
using Ecom.Ingestion.Listing;
using Ecom.Ingestion.Products;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

[Collection(nameof(IngestionFixture))]
public sealed class ListingTests(IngestionFixture ingestion)
{
    private const string Products = """
        Handle,Title,Variant SKU,Variant Price,Status
        coat,Coat,coat-m,60.00,active
        """;

    private static readonly string _orders = "Name,Email,Financial Status,Created at,Lineitem quantity,Lineitem name,"
        + "Lineitem price,Lineitem sku,Lineitem requires shipping\n"
        + string.Concat(
            Enumerable.Range(1, 3).Select(order => Line(order, "coat-m", 60, true) + Line(order, "cover", 2, false)))
        + Line(4, "coat-m", 60, true) + Line(5, "vest", 40, true);

    [Fact]
    public async Task A_choice_wins_over_the_shops_statement_which_wins_over_inference()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using var service = await ingestion.StartOnAsync(database);
        using var api = new ImportApi(service);

        await api.ImportAsync(_orders);
        Assert.Equal("cover add_on", await ListUnlistedAsync(service));
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        Assert.Equal(
            ["cover"],
            await connection.QueryAsync<string>("select distinct subject from events where body like '%AddOn\":true%'"));
        var catalogue = await api.ImportAsync(Products);
        Assert.Equal("cover add_on, vest orders_only", await ListUnlistedAsync(service));
        await api.UndoAsync(catalogue.ImportId);
        Assert.Equal("cover add_on", await ListUnlistedAsync(service));
        await api.ImportAsync(Products);

        await PutAsync(service, "cover", """{"listed": true}""");
        await PutAsync(service, "vest", """{"name": "vest", "price": 40, "merge": true}""");
        Assert.Equal("", await ListUnlistedAsync(service));

        Assert.Equal(200, (await ChooseAsync("""{"ids": ["coat", "cover"], "listed": false}""")).Status);
        await PutAsync(service, "cover", """{"name": "Cover", "listed": true}""");
        Assert.Equal("coat-m choice, cover choice", await ListUnlistedAsync(service));

        Assert.Equal(400, (await ChooseAsync("""{"ids": ["coat", "nothing"], "listed": null}""")).Status);
        await ChooseAsync("""{"ids": ["cover"], "listed": null}""");
        await PutAsync(service, "coat-l", """{"name": "Coat L", "group": "coat"}""");
        Assert.Equal("coat-m choice, coat-l choice", await ListUnlistedAsync(service));

        Task<Reply> ChooseAsync(string json) => IngestionFixture.SendAsync(service, "/v1/listing", json, "ops");
    }

    [Fact]
    public async Task A_variant_of_an_add_on_is_one_too_without_recent_orders()
    {
        await using var service = await ingestion.StartOnAsync(await ingestion.CreateDatabaseAsync());
        using var api = new ImportApi(service);
        await PutAsync(
            service, "retired", """{"name": "cover (monthly)", "from_orders": true, "requires_shipping": false}""");

        await api.ImportAsync(_orders);

        Assert.Equal("cover add_on, retired add_on", await ListUnlistedAsync(service));
    }

    [Fact]
    public async Task Beside_a_catalogue_a_product_that_only_orders_name_is_unlisted_from_its_first_version()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using var service = await ingestion.StartOnAsync(database);
        for (var number = 0; number < ProductStore.MinCatalogue; number++)
        {
            await PutAsync(service, $"mug-{number}", """{"name": "Mug"}""");
        }

        await PutAsync(service, "vest", """{"name": "Vest", "from_orders": true}""");

        Assert.Equal("vest orders_only", await ListUnlistedAsync(service));
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        Assert.Equal(1, await connection.ExecuteScalarAsync<long>("select max(version) from products"));
    }

    [Fact]
    public async Task An_upgraded_shop_publishes_what_its_imports_and_connectors_had_shown()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using (var before = await ingestion.StartOnAsync(database))
        {
            foreach (var id in new[] { "coat", "vest", "staff-m", "kettle" })
            {
                await PutAsync(before, id, $$"""{"name": "{{id}}"}""");
            }
        }

        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        await connection.ExecuteAsync("""
            alter table products drop listed_choice, drop listed, drop inference, drop listing_version,
                drop is_from_orders, drop requires_shipping, drop backorders_allowed, drop display_price_minor;
            delete from schema_migrations where scriptname like '%162_listing%';
            insert into derived_products select product_id, event_id from products where product_id = 'vest';
            alter table connector_objects drop constraint connector_objects_connector_id_fkey;
            insert into connector_objects values
                ('woo', 'product:1', '{"Json": {"catalog_visibility": "hidden"}, "ProductIds": []}'),
                ('woo', 'product:2', '{"Json": {"parent_id": 1}, "ProductIds": ["staff-m"]}'),
                ('woo', 'product:3', '{"Json": {"backorders_allowed": true}, "ProductIds": ["kettle"]}'),
                ('woo', 'product:4', '{"Json": null, "ProductIds": []}')
            """);

        await using var after = await ingestion.StartOnAsync(database);
        await after.Services.GetRequiredService<ListingStore>().InferAsync(default);

        Assert.Equal("staff-m shop, vest orders_only", await ListUnlistedAsync(after));
        Assert.Equal(
            ["kettle true true", "staff-m false false", "vest false false"],
            await connection.QueryAsync<string>("""
                select distinct concat_ws(' ', subject, body::json ->> 'listed', body::json ->> 'backordersAllowed')
                from events where client = 'ingestion' order by 1
                """));
    }

    private static string Line(int order, string sku, int price, bool isShipped) =>
        $"#{order},a@shop.example,paid,2026-03-01 10:00:00 +0000,1,{sku},{price}.00,{sku},{isShipped}\n";

    private static Task<Reply> PutAsync(ServiceHost service, string id, string json) =>
        IngestionFixture.SendAsync(service, $"/v1/products/{id}", json, method: HttpMethod.Put);

    private static async Task<string> ListUnlistedAsync(ServiceHost service) => string.Join(
        ", ",
        (await IngestionFixture.GetAsync(service, "/v1/products?listed=false", "read")).EnumerateArray()
            .Select(product => $"{product.GetProperty("productId")} {product.GetProperty("listedReason")}"));
}
