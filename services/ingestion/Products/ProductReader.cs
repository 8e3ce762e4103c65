using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Vocabulary;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Ingestion.Products;

/// <summary>
/// Converts a catalogue product to <see cref="ProductChanged"/>. Its version is assigned when it is written.
/// </summary>
internal sealed class ProductReader(
    MoneyConverter converter,
    PersonalData personal,
    int maxEventBytes,
    int maxDepth,
    ProductIndex? catalogue = null,
    Shop? shop = null)
{
    private readonly MoneyReader _money = new(converter);

    /// <param name="json">One well-formed JSON value.</param>
    /// <param name="receipt">The details of the request.</param>
    /// <param name="productId">The id from the URL, or null to read it from the product.</param>
    public ReadEvent Read(ReadOnlyMemory<byte> json, Receipt receipt, string? productId = null)
    {
        var errors = new EventErrors();
        if (json.Length > maxEventBytes)
        {
            errors.Reject(new Rejection(Reasons.EventTooLarge, "$", $"at most {maxEventBytes} bytes"));
            return Result(default, receipt, errors, null);
        }

        try
        {
            using var document = JsonDocument.Parse(json, new JsonDocumentOptions { MaxDepth = maxDepth });
            return Read(document.RootElement, receipt, errors, productId);
        }
        catch (JsonException)
        {
            errors.Reject(new Rejection(Reasons.EventTooDeep, "$", $"at most {maxDepth} levels"));
            return Result(default, receipt, errors, null);
        }
        catch (InvalidOperationException)
        {
            // A lone surrogate in a field name throws wherever names are compared.
            errors.Reject(new Rejection(Reasons.InvalidText, "$", "the name of a field"));
            return Result(default, receipt, errors, null);
        }
    }

    private ReadEvent Read(JsonElement json, Receipt receipt, EventErrors errors, string? productId)
    {
        if (json.ValueKind != JsonValueKind.Object)
        {
            errors.Reject(new Rejection(Reasons.NotAnObject, "$"));
            return Result(json, receipt, errors, null);
        }

        var fields = new Fields(json, "$", errors);
        var defaultCurrency = MoneyReader.FindDefault(shop, fields);
        var id = ProductFields.Id(fields, productId);
        id = catalogue?.FindByAlias(id) ?? id;
        var name = ProductFields.Name(fields);
        var isMerged = fields.Flag("merge") ?? false;
        var backfill = fields.Flag("backfill") ?? false;
        var changedAt = ProductFields.ChangedAt(fields, receipt.ReceivedAt, backfill);
        var (from, until) = ProductFields.Availability(fields);
        var eventId = Guid.CreateVersion7(receipt.ReceivedAt);
        var stock = ProductFields.Stock(fields);
        var categories = ProductFields.Categories(fields);
        var attributes = ProductAttributes.Read(fields);
        var product = new ProductChanged
        {
            EventId = eventId,
            ProductId = id,
            Version = 0,
            Name = name ?? (isMerged ? id : ""),
            Brand = fields.Description("brand"),
            Category = categories?[0],
            Categories = categories,
            Price = _money.Price(fields, "price", changedAt),
            DisplayPrice = _money.Price(fields.Lenient, "display_price", changedAt),
            Cost = _money.Price(fields, "cost", changedAt),
            Stock = stock,
            StockReportedAt = stock is null ? null : changedAt,
            Active = fields.Flag("active") ?? true,
            BackordersAllowed = fields.Lenient.Flag("backorders_allowed") ?? false,
            AvailableFrom = from,
            AvailableUntil = until,
            Attributes = ProductAttributes.ToText(attributes),
            TypedAttributes = attributes,
            ChangedAt = changedAt,
            ReceivedAt = receipt.ReceivedAt,
            Backfill = backfill,
            PartitionKey = id,
            TraceParent = receipt.TraceParent,
        };
        product = ProductDetails.AddTo(product, fields);
        var update = ProductUpdates.Read(fields, hasName: name is not null, isMerged);
        var mayBeRejected = errors.Rejection is not null || update.IsPartial || product.Components is not null
            || update.Locations.Count > 0;
        return Result(default, receipt, errors, product) with
        {
            ProductUpdate = update with
            {
                DefaultCurrency = (product.Price ?? product.Cost) is null ? null : defaultCurrency,
            },
            Payload = mayBeRejected ? new Redaction(personal).Redact(json, ("product_id", productId)) : null,
        };
    }

    private ReadEvent Result(JsonElement json, Receipt receipt, EventErrors errors, ProductChanged? product)
    {
        var eventId = product?.EventId ?? Guid.CreateVersion7(receipt.ReceivedAt);
        return ReadEvent.Create(eventId, receipt.Client, nameof(ProductChanged), receipt.ReceivedAt) with
        {
            ImportId = receipt.ImportId,
            Message = errors.Rejection is null ? product : null,
            // The path can contain the name of an attribute, and the database cannot store every character.
            Rejection = errors.Rejection is { } error ? error with { Path = CleanText.ForLookup(error.Path) } : null,
            OccurredAt = product?.ChangedAt ?? receipt.ReceivedAt,
            TraceParent = receipt.TraceParent,
            Backfill = product?.Backfill ?? false,
            Ignored = errors.Ignored,
            Payload = json.ValueKind == JsonValueKind.Undefined ? null : new Redaction(personal).Redact(json),
        };
    }
}
