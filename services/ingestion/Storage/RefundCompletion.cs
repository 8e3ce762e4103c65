using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Tables;

namespace Ecom.Ingestion.Storage;

/// <summary>Fills in the goods, prices and currency that a refund omits from its order.</summary>
internal static class RefundCompletion
{
    /// <summary>
    /// Returns the completed refund, or a rejected one if its order cannot supply the missing details.
    /// </summary>
    public static ReadEvent Of(ReadEvent read, FromOrder rest, OrderPlaced? order, ReturnedGoods returned)
    {
        var refund = (OrderRefunded)read.Message!;
        if (order is null)
        {
            return !rest.NeedsOrder ? read : Refused(
                read, Reasons.OrderUnknown, "order_id", "send total and prices of products, or replay it once the "
                    + "order has arrived");
        }

        var needsConversion = !rest.HasCurrency && refund.Total.Currency != order.Total.Currency;
        if (rest.IsWhole)
        {
            if (needsConversion)
            {
                refund = InCurrencyOf(order, refund) ?? refund with { Tax = null, Shipping = null };
            }

            return returned.IsRepeated(read) ? read
                : returned.RestOf(order) is { } left
                    ? read with { Message = refund with { Lines = left.Lines, Total = left.Total } }
                    : Refused(read, Reasons.NothingLeft, "order_id", "all of the order was refunded already");
        }

        if (needsConversion)
        {
            if (InCurrencyOf(order, refund) is not { } same)
            {
                return Refused(read, Reasons.CurrencyUnknown, "currency", $"the order is in {order.Total.Currency}");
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
            return Refused(read, Reasons.PriceMissing, "products", $"{other} is not in order {order.OrderId}");
        }

        if (refund.Total.Currency != order.Total.Currency && refund.Total.Amount > 0)
        {
            return Refused(read, Reasons.OutOfRange, "currency", $"the order is in {order.Total.Currency}");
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
    private static OrderRefunded? InCurrencyOf(OrderPlaced order, OrderRefunded refund)
    {
        var paid = order.Total;
        var more = Currencies.MinorDigits(paid.Currency) - Currencies.MinorDigits(refund.Total.Currency);
        return more > 0 ? null : refund with
        {
            Total = Same(refund.Total),
            Tax = refund.Tax is { } tax ? Same(tax) : null,
            Shipping = refund.Shipping is { } shipping ? Same(shipping) : null,
            Lines =
            [
                .. refund.Lines.Select(line => line with
                {
                    UnitPrice = Same(line.UnitPrice),
                    ListPrice = line.ListPrice is { } list ? Same(list) : null,
                    Cost = line.Cost is { } cost ? Same(cost) : null,
                }),
            ],
        };

        Money Same(Money stated)
        {
            var amount = (long)decimal.Round(stated.Amount * (decimal)Math.Pow(10, more ?? 0));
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

    private static ReadEvent Refused(ReadEvent read, string reason, string field, string detail) => read with
    {
        Message = null,
        Rejection = new Rejection(reason, $"$.properties.{field}", detail),
    };
}
