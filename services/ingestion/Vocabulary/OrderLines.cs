using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops.Privacy;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Reads the lines of an order or refund. An invalid line is rejected individually, and lines of the same product are
/// merged. A tip, shipping charge or fee of the catalogue counts towards the amount, but is not a line of goods.
/// </summary>
internal sealed class OrderLines(MoneyReader money, PersonalData personal, int maxLines, ProductIndex catalogue)
{
    // With these limits, 2,000 lines still fit in 32-bit unit counts and 64-bit amounts.
    private const int MaxQuantity = 1_000_000;
    private const long MaxMinorPrice = 4_000_000_000;

    /// <summary>
    /// Finds an event's goods in <c>products</c>, then <c>items</c>, then the event's own product id. Returns null if
    /// it has none of these.
    /// </summary>
    public static IReadOnlyList<JsonElement>? Find(Fields properties) =>
        properties.Array("products") is { } products ? [.. products.EnumerateArray()]
        : Items(properties) is { Length: > 0 } items ? items
        : !properties.IsMissing("product_id") || !properties.IsMissing("sku") ? [properties.Element] : null;

    // Other vocabularies use this name for items of a different shape, which are ignored.
    private static JsonElement[] Items(Fields properties) =>
        properties.Value("items") is { ValueKind: JsonValueKind.Array } items
            && items.EnumerateArray().All(item => item.ValueKind == JsonValueKind.Object
                && (item.TryGetProperty("product_id", out _) || item.TryGetProperty("productId", out _)
                    || item.TryGetProperty("sku", out _)))
                ? [.. items.EnumerateArray()] : [];

    /// <summary>
    /// Reads <c>products</c>. Rejects the event if the list is absent, too long or has no valid line.
    /// </summary>
    /// <param name="properties">The event's properties.</param>
    /// <param name="currency">The currency of all prices.</param>
    /// <param name="unpriced">
    /// Collects the products without a price, which are read as 0. Null if every line requires a price.
    /// </param>
    public ReadLines Read(Fields properties, EventCurrency currency, ISet<string>? unpriced = null)
    {
        if (Find(properties) is not { } products)
        {
            properties.Fail(Reasons.ProductsMissing, "products");
            return ReadLines.None(0);
        }

        var count = products.Count;
        if (count > maxLines)
        {
            properties.Fail(Reasons.TooManyLines, "products", $"{count} lines, at most {maxLines}");
            return ReadLines.None(count);
        }

        var (merged, rejected) = Merge(products, properties, currency, unpriced);
        var goods = merged.Where(line => !catalogue.IsCharge(line.Key)).ToArray();
        if (merged.Count == 0)
        {
            properties.Fail(Reasons.NoValidLine, "products", count == 0 ? "no line" : "every line was rejected");
        }

        return new ReadLines(
            [.. goods.Select(line => line.Value.ToOrderLine(line.Key, minor => money.FromMinor(minor, currency)))],
            merged.Values.Sum(line => line.Amount),
            rejected,
            count);
    }

    /// <summary>Reads a payment's goods and the amount spent on gift cards. Unreadable lines are ignored.</summary>
    public (IReadOnlyList<OrderLine> Lines, Money? GiftCards) Goods(Fields properties, EventCurrency currency)
    {
        var lenient = properties.Lenient;
        if (lenient.Array("products") is not { } products || products.GetArrayLength() == 0)
        {
            return ([], null);
        }

        var read = Read(lenient, currency, new HashSet<string>());
        foreach (var line in read.Rejected)
        {
            properties.Errors.Ignore(new Rejection(line.Reason, line.Path));
        }

        var giftCards = products.EnumerateArray().Take(read.Lines.Count == 0 ? 0 : maxLines)
            .Where(product => new Fields(product, "", new EventErrors(), lenient: true).Flag("gift_card") == true)
            .Select(product => ReadSentLine(
                product, new Fields(product, "", new EventErrors()), currency, new HashSet<string>()))
            .Sum(line => line.Price * line.Quantity);
        return (read.Lines, money.FromMinor(giftCards, currency));
    }

    private (OrderedDictionary<string, MergedLine> Merged, List<RejectedLine> Rejected) Merge(
        IReadOnlyList<JsonElement> products, Fields properties, EventCurrency currency, ISet<string>? unpriced)
    {
        var merged = new OrderedDictionary<string, MergedLine>(products.Count);
        var rejected = new List<RejectedLine>();
        var index = 0;
        foreach (var product in products)
        {
            var path = $"{properties.Path}.products[{index++}]";
            var errors = new EventErrors();
            var line = ReadSentLine(
                product, new Fields(product, path, errors, unsigned: properties.IsUnsigned), currency, unpriced);
            if (errors.Rejection is { } rejection)
            {
                rejected.Add(new RejectedLine(
                    rejection.Reason, rejection.Path, new Redaction(personal).Redact(product)));
                continue;
            }

            foreach (var value in errors.Ignored)
            {
                properties.Errors.Ignore(value);
            }

            if (!merged.TryGetValue(line.ProductId, out var combined))
            {
                merged.Add(line.ProductId, combined = new MergedLine());
            }

            combined.Add(line);
        }

        return (merged, rejected);
    }

    /// <summary>Reads a line and records any error in its fields.</summary>
    private SentLine ReadSentLine(
        JsonElement product, Fields fields, EventCurrency currency, ISet<string>? unpriced)
    {
        if (product.ValueKind != JsonValueKind.Object)
        {
            fields.Errors.Reject(new Rejection(Reasons.NotAnObject, fields.Path));
            return new SentLine("", 0, 0);
        }

        if (fields.Text("type")?.ToLowerInvariant() is not (null or "product" or ProductTypes.Goods))
        {
            fields.Fail(Reasons.NotAProduct, "type");
        }

        var id = ProductIds.Read(fields, catalogue);
        var quantity = Quantity(fields);
        var price = fields.Number("price");
        var minor = MoneyConverter.ToMinor(price ?? 0, currency.Code);
        if (price is null && unpriced is not null && fields.IsMissing("price") && !catalogue.IsCharge(id))
        {
            unpriced.Add(id);
        }
        else if (price is null)
        {
            fields.Fail(Reasons.PriceMissing, "price");
        }
        else if (minor is null or > MaxMinorPrice)
        {
            fields.Fail(Reasons.AmountTooLarge, "price");
        }
        else if (price < 0)
        {
            fields.Fail(Reasons.PriceNotPositive, "price", "0 if it is free");
        }

        var lenient = fields.Lenient;
        return new SentLine(id, quantity, minor ?? 0)
        {
            ParentId = fields.Id("product_id") is { } parent && parent != id ? parent : null,
            ListPrice = ListPrice(lenient, minor ?? 0, currency),
            Cost = Amount(lenient, "cost", currency),
            Coupon = lenient.ShortText("coupon"),
        };
    }

    private static int Quantity(Fields fields)
    {
        var quantity = fields.Integer("quantity") ?? 1;
        if (quantity <= 0)
        {
            fields.Fail(Reasons.QuantityNotPositive, "quantity");
        }
        else if (quantity > MaxQuantity)
        {
            fields.Fail(Reasons.OutOfRange, "quantity");
        }

        return quantity;
    }

    // Some shops provide the price before the discount, and others the discount per unit.
    private static long? ListPrice(Fields fields, long price, EventCurrency currency)
    {
        if (Amount(fields, "list_price", currency) is not { } list)
        {
            var listPrice = price + Amount(fields, "discount", currency);
            if (listPrice > MaxMinorPrice)
            {
                fields.Fail(Reasons.OutOfRange, "discount");
                return null;
            }

            return listPrice;
        }

        if (list < price)
        {
            fields.Fail(Reasons.OutOfRange, "list_price", "less than the price");
            return null;
        }

        return list;
    }

    private static long? Amount(Fields fields, string name, EventCurrency currency)
    {
        if (fields.Number(name) is not { } major)
        {
            return null;
        }

        if (MoneyConverter.ToMinor(major, currency.Code) is { } minor and >= 0 and <= MaxMinorPrice)
        {
            return minor;
        }

        fields.Fail(Reasons.OutOfRange, name);
        return null;
    }
}

/// <summary>The result of reading the lines of an order or refund.</summary>
/// <param name="Lines">The valid lines of goods, one per product, in order of first appearance.</param>
/// <param name="Amount">The sum of the valid lines in minor units.</param>
/// <param name="Rejected">The rejected lines.</param>
/// <param name="Count">The number of lines sent.</param>
internal sealed record ReadLines(
    IReadOnlyList<OrderLine> Lines, long Amount, IReadOnlyList<RejectedLine> Rejected, int Count)
{
    /// <summary>Creates a result without valid lines, out of <paramref name="count"/> that were sent.</summary>
    public static ReadLines None(int count) => new([], 0, [], count);
}
