using System.Text.Json;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>One line of an order or refund as it is stated: product, quantity and prices.</summary>
internal static class LineReader
{
    // 2,000 lines of the largest quantity and price still fit 32-bit units and 64-bit amounts.
    private const int LargestQuantity = 1_000_000;
    private const long LargestMinorPrice = 4_000_000_000;

    /// <summary>Reads a line; what is wrong with it becomes the fault of its fields.</summary>
    public static StatedLine Read(
        JsonElement product, Fields fields, EventCurrency currency, ISet<string>? unpriced)
    {
        if (product.ValueKind != JsonValueKind.Object)
        {
            fields.Fault.Set(new Rejection(Reasons.NotAnObject, fields.Path));
            return new StatedLine("", 0, 0);
        }

        if (fields.Text("type") is { } type && !type.Equals("product", StringComparison.OrdinalIgnoreCase))
        {
            fields.Fail(Reasons.NotAProduct, "type");
        }

        var id = ProductIds.Read(fields);
        var quantity = Quantity(fields);
        var price = fields.Number("price");
        var minor = MoneyConverter.ToMinor(price ?? 0, currency.Code);
        if (price is null && unpriced is not null && fields.Lacks("price"))
        {
            unpriced.Add(id);
        }
        else if (price is null)
        {
            fields.Fail(Reasons.PriceMissing, "price");
        }
        else if (minor is null or > LargestMinorPrice)
        {
            fields.Fail(Reasons.AmountTooLarge, "price");
        }
        else if (price < 0)
        {
            fields.Fail(Reasons.PriceNotPositive, "price", "0 if it is free");
        }

        var describing = fields.Describing;
        return new StatedLine(id, quantity, minor ?? 0)
        {
            ListPrice = ListPrice(describing, minor ?? 0, currency),
            Cost = Amount(describing, "cost", currency),
            Coupon = describing.ShortText("coupon"),
        };
    }

    private static int Quantity(Fields fields)
    {
        var quantity = fields.Whole("quantity") ?? 1;
        if (quantity <= 0)
        {
            fields.Fail(Reasons.QuantityNotPositive, "quantity");
        }
        else if (quantity > LargestQuantity)
        {
            fields.Fail(Reasons.OutOfRange, "quantity");
        }

        return quantity;
    }

    // Some shops state the price before the discount, others what was taken off each unit.
    private static long? ListPrice(Fields fields, long price, EventCurrency currency)
    {
        if (Amount(fields, "list_price", currency) is not { } list)
        {
            var whole = price + Amount(fields, "discount", currency);
            if (whole > LargestMinorPrice)
            {
                fields.Fail(Reasons.OutOfRange, "discount");
                return null;
            }

            return whole;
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

        if (MoneyConverter.ToMinor(major, currency.Code) is { } minor and >= 0 and <= LargestMinorPrice)
        {
            return minor;
        }

        fields.Fail(Reasons.OutOfRange, name);
        return null;
    }
}
