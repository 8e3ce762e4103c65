using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Import.Customers;
using Ecom.Import.Events;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Products;
using Ecom.Import.Reading;
using Ecom.Import.Tables;
using Ecom.Import.Vendors;
using Ecom.Ingestion.Connectors.Shopify;
using Ecom.Ingestion.Connectors.WooCommerce;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>
/// Converts one object of a vendor's API or webhook to events and products. It uses the preset that reads a file of
/// such objects, so that connectors and imports agree.
/// </summary>
internal static class VendorMapping
{
    private static readonly Dictionary<(Vendor, VendorResource), string> _presets = new()
    {
        [(Vendor.Shopify, VendorResource.Order)] = "shopify-api",
        [(Vendor.Shopify, VendorResource.Product)] = "shopify-api-products",
        [(Vendor.Shopify, VendorResource.Customer)] = "shopify-api-customers",
        [(Vendor.WooCommerce, VendorResource.Order)] = "woocommerce-api",
        [(Vendor.WooCommerce, VendorResource.Product)] = "woocommerce-api-products",
        [(Vendor.WooCommerce, VendorResource.Customer)] = "woocommerce-api-customers",
        [(Vendor.Stripe, VendorResource.Charge)] = "stripe-api",
        [(Vendor.Stripe, VendorResource.Refund)] = "stripe-api-refunds",
        [(Vendor.Stripe, VendorResource.Dispute)] = "stripe-api-disputes",
        [(Vendor.Stripe, VendorResource.FraudWarning)] = "stripe-api-disputes",
    };

    /// <summary>Converts an object. Invalid content is reported in <see cref="VendorEvents.Errors"/>.</summary>
    public static VendorEvents Read(Vendor vendor, VendorResource resource, JsonElement json, VendorOptions options)
    {
        if (json.ValueKind != JsonValueKind.Object)
        {
            return new VendorEvents { Errors = ["this is not a JSON object"] };
        }

        json = Surrogates.Repair(json);
        var writer = new EventJson(TimeSpan.Zero) { Backfill = options.Backfill };
        try
        {
            return (vendor, resource) switch
            {
                (Vendor.Shopify, VendorResource.Refund) => ReadShopifyRefund(json, writer, options),
                (Vendor.Shopify, VendorResource.Dispute) => ShopifyPayments.ReadDispute(json, options),
                var key when _presets.TryGetValue(key, out var preset) => ReadTable(preset, json, writer, options),
                _ => new VendorEvents { Skipped = [$"{resource} objects of {vendor} are not used."] },
            };
        }
        catch (OverflowException)
        {
            return new VendorEvents { Errors = ["a number is too large"] };
        }
    }

    private static MappedTable OpenTable(string preset, JsonElement json, VendorOptions options)
    {
        var mapping = MappingFile.Presets.Single(one => one.Name == preset);
        JsonElement[] items =
            options.Parent is { } parent ? [Surrogates.Repair(parent), AsChild(json, parent)] : [json];
        var columns = mapping.Fields.Values.SelectMany(field => field.Names)
            .SelectMany(name => name.Split(Columns.Join)).Distinct();
        var objects = items.Select((item, index) => (index + 1, item));
        var table = new ObjectTable("JSON", objects, [.. columns]) { Name = preset, ModifiedAt = options.Now };
        return new MappedTable(table, mapping, headerRow: 0, number: 0)
        {
            Currency = options.Currency,
            Export = { CountsCashOnDelivery = options.CashOnDelivery, CountsCancelled = preset == "shopify-api" },
        };
    }

    // Older versions of WooCommerce list variations without their parent's id.
    private static JsonElement AsChild(JsonElement variation, JsonElement parent)
    {
        var child = new JsonObject();
        foreach (var member in variation.EnumerateObject())
        {
            child[member.Name] = JsonNode.Parse(member.Value.GetRawText());
        }

        child["parent_id"] = parent.Text("id");

        // A variation without a picture shows that of its parent, and only the parent names the thumbnail.
        if (variation.Text("image.src") == parent.Items("images").FirstOrDefault().Text("src"))
        {
            child.Remove("image");
        }

        return JsonSerializer.SerializeToElement(child);
    }

    private static VendorEvents ReadTable(string preset, JsonElement json, EventJson writer, VendorOptions options)
    {
        var table = OpenTable(preset, json, options);
        var (rejected, errors) = (new List<string>(), new RowErrors());
        var rows = table.Read((_, reason) => rejected.Add(reason)).ToArray();
        if (rejected.Count > 0 || rows.Length == 0)
        {
            return new VendorEvents { Errors = [.. rejected.Distinct().DefaultIfEmpty("the object has no content")] };
        }

        var result = table.Mapping.Holds == RecordKind.Products
            ? ReadProducts(rows, options, errors) : ReadEvents(json, rows, writer, options, errors);
        return errors.Found.Count == 0 ? result
            : new VendorEvents { Errors = [.. errors.Found.Select(error => error.Reason).Distinct()] };
    }

    private static VendorEvents ReadProducts(Record[] rows, VendorOptions options, RowErrors errors)
    {
        var catalogue = new Catalogue { IdsByVariant = options.ProductIds.ToDictionary() };
        catalogue.AddFromFile(rows, errors);
        var products = new List<ReadOnlyMemory<byte>>();
        foreach (var product in catalogue.FromFiles)
        {
            product["backfill"] = options.Backfill;
            if (options.ShopUrl is { } shop && !rows[0].Table.Has("link"))
            {
                product["url"] = new Uri(shop, $"/products/{Uri.EscapeDataString(rows[0].Key)}").AbsoluteUri;
            }

            products.Add(JsonSerializer.SerializeToUtf8Bytes(product));
        }

        return new VendorEvents
        {
            Products = products,
            ProductIds = catalogue.IdsByVariant,
            Skipped = products.Count == 0 ? ["Only the variations of this product are sold."] : [],
        };
    }

    private static VendorEvents ReadEvents(
        JsonElement json, Record[] rows, EventJson writer, VendorOptions options, RowErrors errors)
    {
        using var people = new People();
        var (events, totals) = (new List<PreparedEvent>(), new HistoryTotals());
        var isLeftOut = false;
        switch (rows[0].Kind)
        {
            case RecordKind.Customers:
                people.Add(rows, errors);
                break;
            case RecordKind.Orders:
                var catalogue = new Catalogue { IdsByVariant = options.ProductIds.ToDictionary() };
                var orders = new OrderIntake(people, catalogue, totals, writer, DateTimeOffset.MaxValue, events.Add);
                orders.Add(rows, errors);
                events.AddRange(orders.Cancellations.Select(cancellation => cancellation.Event));
                var payments = ReadPayments(json, rows, new OrderReader(people, catalogue), options);
                events.AddRange(payments);

                // The events of its buyer or payment must not hide that an order was dropped.
                isLeftOut = orders.Cancellations is []
                    ? totals.Example is null
                    : payments is [] && orders.Cancellations.Exists(cancellation => cancellation.IsUnpaid);
                break;
            default:
                events.AddRange(new OtherEvents(writer, people).Create(rows, errors).Select(one => one.Item));
                break;
        }

        events.InsertRange(0, people.Facts.ToEvents(writer, options.Now));
        return new VendorEvents
        {
            Events = [.. events.Select(item => item.Json)],
            Skipped = events.Count > 0 && !isLeftOut ? [] : [.. totals.LeftOut.Keys
                .Select(word => $"The order is not a sale: {word}.")
                .Concat(rows[0].Table.LeftOut.Keys.Select(word => $"The payment does not count: {word}."))
                .DefaultIfEmpty("The object has no details that are used.")],
        };
    }

    // An order has its attempts to pay even if it is no sale.
    private static PreparedEvent[] ReadPayments(
        JsonElement json, Record[] rows, OrderReader reader, VendorOptions options)
    {
        var errors = new RowErrors();
        var order = reader.Read(rows, new OrderState(rows), errors);
        var payments = errors.Found.Count > 0 || rows[0].Flag(Targets.Test) == true ? []
            : order.Source == "shopify" ? ShopifyPayments.Read(json, order)
            : WooCommercePayments.Read(json, order);
        return [.. payments.Where(one => one.Amount > 0).Select(one => one.ToEvent(order, rows, options))];
    }

    // The update of the order has the same refund. Only it has the exchange rate and says whether prices include tax.
    private static VendorEvents ReadShopifyRefund(JsonElement json, EventJson writer, VendorOptions options)
    {
        var currency = json.Items("transactions").FirstOrDefault().Text("currency");
        var isConverted = json.Items("refund_line_items")
            .Any(item => item.Text("subtotal_set.shop_money.currency_code") is { } own && own != currency);
        var order = JsonSerializer.SerializeToElement(new { refunds = new[] { json } });
        if (options.OrderId is not { } id || isConverted
            || new ShopifyRefunds(order).All is not [{ Id: not null, Lines.Count: > 0, PaidBack: null } refund])
        {
            return new VendorEvents { Skipped = ["The refund is read from the update of its order."] };
        }

        refund = refund.WithProducts(options.ProductIds) with { Shipping = null, ShippingTax = null };
        var actor = new Actor { Visitor = $"order-{id}" }.ForOrderOf(options.OrderTime);
        return new VendorEvents { Events = [refund.ToEvent(writer, "shopify", id, currency, actor, options.Now).Json] };
    }
}
