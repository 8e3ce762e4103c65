using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Refunds;

/// <summary>Fills in the goods, prices and currency that a refund omits from its order.</summary>
internal static class RefundCompletion
{
    /// <summary>
    /// Returns the completed refund, or a rejected one if its order cannot supply the missing details.
    /// </summary>
    public static ReadEvent Complete(ReadEvent read, FromOrder rest, OrderPlaced? order, ReturnedGoodsReader returned)
    {
        var refund = (OrderRefunded)read.Message!;
        if (order is null)
        {
            return !rest.NeedsOrder ? read : Reject(
                read, Reasons.OrderUnknown, "order_id", "send total and prices of products, or replay it once the "
                    + "order has arrived");
        }

        var needsConversion = !rest.HasCurrency && refund.Total.Currency != order.Total.Currency;
        if (rest.IsFullRefund)
        {
            if (needsConversion)
            {
                refund = ToOrderCurrency(order, refund) ?? refund with { Tax = null, Shipping = null };
            }

            return returned.IsRepeated(read) ? read
                : returned.GetRemainder(order) is { } left
                    ? read with { Message = refund with { Lines = left.Lines, Total = left.Total } }
                    : Reject(read, Reasons.NothingLeft, "order_id", "all of the order was refunded already");
        }

        if (needsConversion)
        {
            if (ToOrderCurrency(order, refund) is not { } same)
            {
                return Reject(read, Reasons.CurrencyUnknown, "currency", $"the order is in {order.Total.Currency}");
            }

            refund = same;
        }

        return rest.NeedsOrder ? AtPricesPaid(read, refund, rest, order) : read with { Message = refund };
    }

    private static ReadEvent AtPricesPaid(ReadEvent read, OrderRefunded refund, FromOrder rest, OrderPlaced order)
    {
        var paid = order.Lines.ToDictionary(line => line.ProductId, line => line.UnitPrice);
        if (rest.Products.FirstOrDefault(product => !paid.ContainsKey(product)) is { } other)
        {
            return Reject(read, Reasons.PriceMissing, "products", $"{other} is not in order {order.OrderId}");
        }

        if (refund.Total.Currency != order.Total.Currency && refund.Total.Amount > 0)
        {
            return Reject(read, Reasons.OutOfRange, "currency", $"the order is in {order.Total.Currency}");
        }

        var lines = refund.Lines
            .Select(line => rest.Products.Contains(line.ProductId)
                ? line with { UnitPrice = paid[line.ProductId] }
                : line)
            .ToArray();
        var total = rest.HasTotal
            ? refund.Total
            : lines.Where(line => rest.Products.Contains(line.ProductId)).Aggregate(
                refund.Total.Amount > 0 ? refund.Total : order.Total with { Amount = 0, BaseAmount = 0 }, Add);
        return read with { Message = refund with { Lines = lines, Total = total } };
    }

    // The amounts were parsed in the base currency. Returns null if that has fewer decimal places than the order's
    // currency, because digits were lost.
    private static OrderRefunded? ToOrderCurrency(OrderPlaced order, OrderRefunded refund)
    {
        var paid = order.Total;
        var extraDigits = Currencies.MinorDigits(paid.Currency) - Currencies.MinorDigits(refund.Total.Currency);
        return extraDigits > 0 ? null : refund with
        {
            Total = Rescale(refund.Total),
            Tax = refund.Tax is { } tax ? Rescale(tax) : null,
            Shipping = refund.Shipping is { } shipping ? Rescale(shipping) : null,
            Lines =
            [
                .. refund.Lines.Select(line => line with
                {
                    UnitPrice = Rescale(line.UnitPrice),
                    ListPrice = line.ListPrice is { } list ? Rescale(list) : null,
                    Cost = line.Cost is { } cost ? Rescale(cost) : null,
                }),
            ],
        };

        Money Rescale(Money money)
        {
            var amount = (long)decimal.Round(money.Amount * (decimal)Math.Pow(10, extraDigits ?? 0));
            return paid with
            {
                Amount = amount,
                BaseAmount = (long)decimal.Round((decimal)amount * paid.BaseAmount / Math.Max(1, paid.Amount)),
            };
        }
    }

    private static Money Add(Money sum, OrderLine line) => sum with
    {
        Amount = sum.Amount + (line.UnitPrice.Amount * line.Quantity),
        BaseAmount = sum.BaseAmount + (line.UnitPrice.BaseAmount * line.Quantity),
    };

    private static ReadEvent Reject(ReadEvent read, string reason, string field, string detail) => read with
    {
        Message = null,
        Rejection = new Rejection(reason, $"$.properties.{field}", detail),
    };
}
