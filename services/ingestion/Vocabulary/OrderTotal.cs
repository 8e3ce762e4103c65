using Ecom.Contracts;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Ledger;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Determines the total of an order or refund from <c>total</c>, or else from its parts as in Segment's e-commerce
/// specification.
/// </summary>
internal sealed class OrderTotal(MoneyReader money)
{
    public const long MaxTotal = 10_000_000_000_000;

    /// <summary>Returns whether the event provides an amount other than through its lines.</summary>
    public static bool IsProvided(Fields properties) =>
        !properties.IsMissing("total") || !properties.IsMissing("subtotal") || !properties.IsMissing("revenue");

    public static TotalSource GetSource(Fields properties) => !properties.IsMissing("total") ? TotalSource.Total
        : IsProvided(properties) ? TotalSource.Subtotal
        : TotalSource.Lines;

    /// <summary>Returns the total. Rejects the event if that must be added up from an invalid part.</summary>
    public Money Read(Fields properties, ReadLines lines, EventCurrency currency, bool mustBePositive = false)
    {
        var goods = properties.IsMissing("total") ? Goods(properties, lines, currency.Code) : null;
        if (goods is null)
        {
            return money.Required(properties, "total", currency, mustBePositive) ?? money.FromMinor(0, currency);
        }

        if (!IsProvided(properties))
        {
            lines.RequireAll(properties);
        }

        Part(properties, "tax", currency.Code);
        var untaxed = goods.Value + Part(properties, "shipping", currency.Code);
        var isIncluded = properties.Lenient.Flag("taxes_included");
        var tax = ReadTax(properties, lines, currency)?.Amount
            ?? (isIncluded is false ? ApplyRates(properties.Lenient, lines, goods.Value, currency.Code) : 0);
        var total = untaxed + (isIncluded is true ? 0 : tax);
        if (total > MaxTotal)
        {
            properties.Fail(Reasons.AmountTooLarge, "products");
        }
        else if (mustBePositive && total == 0)
        {
            properties.Fail(Reasons.AmountNotPositive, "total");
        }

        return money.FromMinor(Math.Min(total, MaxTotal), currency);
    }

    /// <summary>Returns the total of a refund that states only shipping or tax.</summary>
    public Money ReadCharges(Fields properties, EventCurrency currency)
    {
        var shipping = Part(properties, "shipping", currency.Code);
        var tax = Amount(properties, "tax", currency.Code) ?? Part(properties, "shipping_tax", currency.Code);
        var total = shipping + (shipping > 0 && properties.Lenient.Flag("taxes_included") is true ? 0 : tax);
        if (total == 0)
        {
            properties.Fail(Reasons.AmountNotPositive, "total", "send the refunded amount as total");
        }

        return money.FromMinor(total, currency);
    }

    /// <summary>Returns the stated tax, or else that of the lines and shipping, or null.</summary>
    public Money? ReadTax(Fields properties, ReadLines lines, EventCurrency currency) =>
        money.Optional(properties, "tax", currency) ?? (lines.Tax is { } tax
            ? money.FromMinor(tax + Part(properties.Lenient, "shipping_tax", currency.Code), currency)
            : null);

    /// <summary>Returns the total of an order, including what gift cards paid.</summary>
    public Money ReadWithGiftCards(Fields properties, ReadLines lines, EventCurrency currency)
    {
        var total = Read(properties, lines, currency);
        var paid = properties.IsMissing("total") ? 0 : Part(properties.Lenient, "gift_card_deducted", currency.Code);
        return paid == 0 ? total : money.FromMinor(total.Amount + paid, currency);
    }

    /// <summary>Returns the stated discount on the goods, or null if there is no valid one.</summary>
    public Money? ReadDiscount(Fields properties, ReadLines lines, EventCurrency currency)
    {
        if (Amount(properties, "discount", currency.Code) is not { } discount)
        {
            return null;
        }

        // Shopify's discount includes free shipping, which does not lower the subtotal.
        var onGoods = lines.Amount - Amount(properties, "subtotal", currency.Code);
        var hasFreeShipping = onGoods >= 0 && discount - onGoods == Amount(properties, "shipping", currency.Code);
        return money.FromMinor(hasFreeShipping ? onGoods!.Value : discount, currency);
    }

    // Shipping without a stated tax has the highest rate of the lines.
    private static long ApplyRates(Fields properties, ReadLines lines, long goods, string currency)
    {
        var onLines = lines.Lines.Sum(line => Shares.Round(line.GetAmount() * line.TaxRate ?? 0));
        var onShipping = Amount(properties, "shipping_tax", currency)
            ?? Shares.Round(Part(properties, "shipping", currency) * lines.Lines.Max(line => line.TaxRate) ?? 0);
        return Math.Min(MaxTotal, Shares.Scale(onLines, goods, lines.Amount)) + onShipping;
    }

    // Returns the cost of the goods after discounts and before shipping and tax, or null if it is unknown.
    private static long? Goods(Fields properties, ReadLines lines, string currency)
    {
        if (Amount(properties, "subtotal", currency) is { } subtotal)
        {
            return subtotal;
        }

        // `revenue` is after the discount, unless it equals the sum of the lines, as in Segment's own example.
        var revenue = Amount(properties, "revenue", currency);
        return revenue is not null && revenue != lines.Amount ? revenue
            : lines is { Lines.Count: 0, Amount: 0 } ? revenue
            : Math.Max(0, lines.Amount - Part(properties, "discount", currency));
    }

    private static long Part(Fields properties, string name, string currency) =>
        Amount(properties, name, currency) ?? 0;

    private static long? Amount(Fields properties, string name, string currency)
    {
        if (properties.Number(name) is not { } major)
        {
            return null;
        }

        // Some shops send a discount as a negative number.
        var amount = name == "discount" ? Math.Abs(major) : major;
        var minor = MoneyConverter.ToMinor(amount, currency);
        if (minor is null or < 0)
        {
            properties.Fail(minor is null ? Reasons.AmountTooLarge : Reasons.AmountNotPositive, name);
            return null;
        }

        return minor;
    }
}
