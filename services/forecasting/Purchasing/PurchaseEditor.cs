using Ecom.Forecasting.Suppliers;
using Ecom.Shops;
using static Ecom.Forecasting.Purchasing.PurchaseException;

namespace Ecom.Forecasting.Purchasing;

/// <summary>Turns requests into purchase orders, with defaults from the suppliers and the supply terms.</summary>
internal sealed class PurchaseEditor(
    PurchaseStore store, PurchaseReader reader, SupplierStore suppliers, Shop shop, TimeProvider clock)
{
    /// <summary>Returns the order that a request would place.</summary>
    public async Task<Purchase> DraftAsync(PurchaseRequest sent, string by, CancellationToken cancellation)
    {
        PurchaseRules.RequireLines(sent.Lines);
        var now = clock.GetUtcNow();
        var products = await ReadProductsAsync(sent, cancellation);
        var supplier = await GetSupplierAsync(
            sent.Supplier ?? PurchaseRules.GetSupplier(products.Values), cancellation);
        var currency = sent.Currency?.ToUpperInvariant() ?? supplier?.Currency;
        var rate = ExchangeRate.Find(shop, currency, now);

        // If the supplier's rate was deleted, the known costs are still right in the base currency.
        Require(
            rate is not null || (sent.Currency is null && sent.Lines!.All(line => line.UnitPrice is null)),
            "currency",
            ExchangeRate.ExplainMissing(currency));
        rate ??= new(shop.BaseCurrency, 1);
        var own = ExchangeRate.Find(shop, supplier?.Currency, now);
        var minimum = supplier?.MinimumOrderValue;
        var order = new Purchase
        {
            OrderId = sent.OrderId ?? Guid.CreateVersion7(),
            Supplier = supplier?.SupplierId,
            SupplierName = supplier?.Name,
            SupplierAddress = supplier?.Address,
            MinimumOrderValue = own == rate ? minimum : rate.FromBase(own?.ToBase(minimum)),
            Currency = rate.Currency,
            MinorRate = rate.MinorRate,
            DeliveryAddress = await reader.FindLastAddressAsync(cancellation),
            PlacedAt = now,
            PlacedBy = by,
        };
        return Apply(order, sent, products, supplier);
    }

    /// <summary>Places an order, unless an earlier attempt with the same ID or number has done so.</summary>
    public async Task<(Purchase Order, bool IsNew)> PlaceAsync(
        PurchaseRequest sent, string by, CancellationToken cancellation)
    {
        var draft = await DraftAsync(sent, by, cancellation);
        var key = sent is { OrderId: null, Number: not null } ? draft.Number : $"{draft.OrderId}";
        var (before, after) = await store.ChangeAsync(key, stored => stored ?? draft, by, cancellation);
        Require(
            before is null || (HasSameTerms(before) && HasSameLines(before)),
            null,
            $"{before?.Number} already exists with other lines or another supplier. Change it, or use another number.");
        return (after!, before is null);

        bool HasSameTerms(Purchase order) => order.Supplier == draft.Supplier && order.Currency == draft.Currency;

        bool HasSameLines(Purchase order) =>
            order.Lines.Count == sent.Lines!.Count && order.Lines.Zip(sent.Lines, IsSame).All(same => same);

        bool IsSame(PurchaseLine line, PurchaseLineRequest other) =>
            (line.ProductId, line.Quantity, line.UnitPrice, line.ExpectedOn) == (
                other.ProductId,
                other.Quantity,
                other.UnitPrice ?? line.UnitPrice,
                other.ExpectedOn ?? sent.ExpectedOn ?? line.ExpectedOn);
    }

    /// <returns>Null if the order does not exist.</returns>
    public async Task<Purchase?> ChangeAsync(
        string key, PurchaseRequest sent, string by, CancellationToken cancellation)
    {
        if (await reader.FindAsync(key, cancellation) is not { } found)
        {
            return null;
        }

        if (sent.Lines is { Count: > 0 })
        {
            PurchaseRules.RequireLines(sent.Lines);
        }

        Require((sent.OrderId ?? found.OrderId) == found.OrderId, "orderId", "The ID cannot be changed.");
        Require(
            sent.Currency?.Equals(found.Currency, StringComparison.OrdinalIgnoreCase) != false,
            "currency",
            "The currency cannot be changed. Cancel the order and place a new one.");
        Require(
            found.Supplier is null || (sent.Supplier ?? found.Supplier) == found.Supplier,
            "supplier",
            "The supplier cannot be changed. Cancel the order and place a new one.");
        var supplier = found.Supplier is { } id
            ? await suppliers.FindAsync(id, cancellation)
            : await GetSupplierAsync(sent.Supplier, cancellation);
        var products = await ReadProductsAsync(sent, cancellation);
        return (await store.ChangeAsync($"{found.OrderId}", order => Change(order!), by, cancellation)).After;

        Purchase Change(Purchase order)
        {
            var changed = Apply(order with { Supplier = order.Supplier ?? sent.Supplier }, sent, products, supplier);
            Require(
                order.State != "cancelled" || changed.State == "cancelled",
                null,
                "The order was cancelled. Place a new one.");
            return changed;
        }
    }

    private Purchase Apply(
        Purchase before, PurchaseRequest sent, Dictionary<string, PurchaseTerms> products, Supplier? supplier)
    {
        var today = shop.GetDay(clock.GetUtcNow());
        var order = before.WithTexts(sent.Number, sent.DeliveryAddress, sent.Note);
        Require(!(sent.ExpectedOn < today), "expectedOn", "The day must not be in the past.");
        foreach (var line in before.Lines.Where(line => sent.ExpectedOn is not null && line.Outstanding > 0))
        {
            order = order.WithLine(line, new() { ExpectedOn = sent.ExpectedOn });
        }

        var seen = new HashSet<(string, Guid?, DateOnly?)>();
        foreach (var change in sent.Lines ?? [])
        {
            var line = before.FindLine(change.LineId, change.ProductId);
            line = line is { Cancelled: true } && change is { LineId: null, Cancel: false } ? null : line;
            var product = line?.ProductId ?? change.ProductId!;
            Require(line is not null || !change.Cancel, "productId", $"\"{product}\" is not on the order.");
            Require(
                seen.Add((product, line?.LineId, line is null ? change.ExpectedOn : null)),
                "lines",
                $"\"{product}\" is listed twice. Use one line for each day of delivery.");
            Require(
                !(change.ExpectedOn < today) || change.ExpectedOn == line?.ExpectedOn,
                "expectedOn",
                $"{product}: the day must not be in the past.");
            order = line is null
                ? Add(products.GetKnown(product), change)
                : order.WithLine(order.Lines[line.Position - 1], change);
        }

        return order;

        Purchase Add(PurchaseTerms terms, PurchaseLineRequest added) => order.WithLine(
            terms.ToLine(order) with { ExpectedOn = terms.GetArrival(supplier, today) },
            added with { ExpectedOn = added.ExpectedOn ?? sent.ExpectedOn });
    }

    private Task<Dictionary<string, PurchaseTerms>> ReadProductsAsync(
        PurchaseRequest sent, CancellationToken cancellation) =>
        reader.ReadTermsAsync(sent.Lines?.Select(line => line.ProductId).OfType<string>() ?? [], cancellation);

    private async Task<Supplier?> GetSupplierAsync(string? id, CancellationToken cancellation) => id is null ? null
        : await suppliers.FindAsync(id, cancellation)
            ?? throw new PurchaseException("supplier", $"No supplier is called \"{id}\".");
}
