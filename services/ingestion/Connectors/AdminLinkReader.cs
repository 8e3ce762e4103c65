using System.Text.Json;
using Ecom.Import.Customers;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Connectors;

/// <summary>Links orders and customers to the shop's admin pages, by the shop's template or a connector's.</summary>
internal sealed class AdminLinkReader(NpgsqlDataSource database, ConnectorStore connectors, Shop shop)
{
    public async Task<AdminLink> FindOrderAsync(string orderId, CancellationToken cancellation)
    {
        const string Sql = """
            select connector_id, substring(key from ':(.*)') from connector_objects
            where key like 'order:%' and value = @json
            """;

        if (shop.Description.OrderUrl is { Length: > 0 } own)
        {
            return Fill(own, orderId);
        }

        var known = await database.QueryAsync<(string Connector, string VendorId)>(
            Sql, new { json = JsonSerializer.Serialize(orderId) }, cancellation);
        return known.Join(
                await ListTemplatesAsync(cancellation),
                order => order.Connector,
                templates => templates.Connector,
                (order, templates) => Fill(templates.Order, order.VendorId))
            .FirstOrDefault(new AdminLink(null));
    }

    public async Task<AdminLink> FindCustomerAsync(string customerId, CancellationToken cancellation)
    {
        const string Sql = "select shop_url from customers where customer_id = @customerId";

        if (DerivedIds.IsTyped(customerId))
        {
            return new(null);
        }

        if (shop.Description.CustomerUrl is { Length: > 0 } own)
        {
            return Fill(own, customerId);
        }

        var url = await database.ExecuteScalarAsync<string>(Sql, new { customerId }, cancellation);
        return (await ListTemplatesAsync(cancellation)).Where(one => one.Url == url)
            .Select(one => Fill(one.Customer, customerId)).FirstOrDefault(new AdminLink(null));
    }

    private static AdminLink Fill(string template, string id) =>
        new(template.Replace("{id}", Uri.EscapeDataString(id), StringComparison.Ordinal));

    private async Task<(string Connector, string Url, string Order, string Customer)[]> ListTemplatesAsync(
        CancellationToken cancellation) =>
    [
        .. from connector in await connectors.ListAsync(cancellation)
           let url = connector.Settings.Url?.TrimEnd('/')
           where url is not null && connector.Protocol.Vendor != Vendor.Stripe
           select connector.Protocol.Vendor == Vendor.Shopify
               ? (connector.Id, url, url + "/admin/orders/{id}", url + "/admin/customers/{id}")
               : (connector.Id, url, url + "/wp-admin/post.php?post={id}&action=edit",
                   url + "/wp-admin/user-edit.php?user_id={id}"),
    ];
}
