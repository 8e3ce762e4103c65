using Ecom.Forecasting.Suppliers;
using static Ecom.Forecasting.Purchasing.PurchaseException;

namespace Ecom.Forecasting.Purchasing;

/// <summary>The valid changes of a purchase order. Invalid ones throw a <see cref="PurchaseException"/>.</summary>
internal static class PurchaseRules
{
    public const int MaxLines = 2_000;

    private const int MaxNumberLength = 50;
    private const int MaxNoteLength = 2_000;
    private const int MaxYears = 10;

    public static Purchase WithTexts(this Purchase order, string? number, string? deliveryAddress, string? note)
    {
        Require(
            number is null || (number.Length <= MaxNumberLength && number.Any(char.IsLetterOrDigit)
                && !number.Any(char.IsControl)),
            "number",
            $"Use one line of up to {MaxNumberLength} characters, with at least one letter or digit.");
        RequireLength(deliveryAddress, "deliveryAddress", SupplyTerms.MaxAddressLength);
        RequireLength(note, "note", MaxNoteLength);
        return order with
        {
            Number = number?.Trim() ?? order.Number,
            DeliveryAddress = SupplyTerms.Replace(order.DeliveryAddress, deliveryAddress),
            Note = SupplyTerms.Replace(order.Note, note),
        };
    }

    /// <summary>Changes a line, and adds it to the order if it is new.</summary>
    public static Purchase WithLine(this Purchase order, PurchaseLine line, PurchaseLineRequest sent)
    {
        var name = line.Name ?? line.ProductId;
        var quantity = sent.Quantity ?? line.Quantity;
        Require(line.Position <= MaxLines, "lines", $"An order has at most {MaxLines} lines.");
        Require(quantity is >= 1 and <= OrderRules.MaxUnits, "quantity", $"{name}: order 1 to 1,000,000,000 units.");
        Require(
            quantity >= line.ReceivedQuantity,
            "quantity",
            $"{name}: {line.ReceivedQuantity} units have arrived, so the quantity cannot be {quantity}.");
        Require(
            sent.UnitPrice is not (< 0 or > SupplyTerms.MaxAmount),
            "unitPrice",
            $"{name}: the price is negative or too large.");
        Require(
            sent.ExpectedOn is not { } day || Math.Abs(day.Year - order.PlacedAt.Year) <= MaxYears,
            "expectedOn",
            $"{name}: the day must be within {MaxYears} years of the order.");
        RequireLength(sent.ArticleNumber, "articleNumber", SupplyTerms.MaxIdLength);

        var price = sent.UnitPrice ?? line.UnitPrice;
        var changed = line with
        {
            Quantity = quantity,
            UnitPrice = price,
            UnitCost = price == line.UnitPrice ? line.UnitCost : ExchangeRate.Of(order).ToBase(price),
            ArticleNumber = SupplyTerms.Replace(line.ArticleNumber, sent.ArticleNumber),
            ExpectedOn = sent.ExpectedOn ?? line.ExpectedOn,
            Cancelled = line.Cancelled || (sent.Cancel && line.ReceivedQuantity < quantity),
        };
        Require(!line.Cancelled || changed == line, null, $"{name}: the line was cancelled. Add a new one.");
        return order.Put(changed);
    }

    public static PurchaseLine WithReceived(this PurchaseLine line, int total)
    {
        var name = line.Name ?? line.ProductId;
        Require(total >= 0, "receivedQuantity", $"{name}: the total received cannot be negative.");
        Require(
            !line.Cancelled || total == line.ReceivedQuantity,
            null,
            $"{name}: the line was cancelled. If goods arrived anyway, order them again and receive that line.");
        Require(
            total <= line.Quantity,
            "receivedQuantity",
            $"{name}: only {line.Quantity} were ordered, but this makes {total} received. "
                + "If more arrived, raise the quantity of the line first.");
        return line with { ReceivedQuantity = total };
    }

    public static Purchase Receive(this Purchase order, IReadOnlyList<ReceivedLine> lines)
    {
        RequireLines(lines);
        var seen = new HashSet<Guid>();
        foreach (var sent in lines)
        {
            var line = order.FindLine(sent.LineId, sent.ProductId);
            Require(line is not null, "productId", $"\"{sent.ProductId}\" is not on the order {order.Number}.");
            Require(seen.Add(line.LineId), "lines", $"\"{line.ProductId}\" is listed twice. Send its total once.");
            order = order.Put(line.WithReceived(sent.ReceivedQuantity));
        }

        return order;
    }

    /// <summary>Cancels the units that have not arrived. Cancelling again changes nothing.</summary>
    public static Purchase Cancel(this Purchase order)
    {
        Require(
            order.Lines.Any(line => line.Cancelled || line.Outstanding > 0),
            null,
            "The order was received, so there is nothing left to cancel.");
        return order with
        {
            Lines = [.. order.Lines.Select(line => line.Outstanding > 0 ? line with { Cancelled = true } : line)],
        };
    }

    /// <returns>Null if the product is not on the order. A cancelled line counts only if there is no other.</returns>
    public static PurchaseLine? FindLine(this Purchase order, Guid? lineId, string? productId)
    {
        Require(lineId is not null || productId is not null, "productId", "Each line needs a productId or a lineId.");
        var found = order.Lines
            .Where(line => line.LineId == (lineId ?? line.LineId) && line.ProductId == (productId ?? line.ProductId))
            .OrderBy(line => line.Cancelled)
            .ToArray();
        Require(lineId is null || found.Length > 0, "lineId", $"The order has no such line: {lineId}.");
        Require(
            found.Count(line => !line.Cancelled) <= 1,
            "lineId",
            $"\"{productId}\" is on several lines. Send the lineId of one.");
        return found.FirstOrDefault();
    }

    public static void RequireLines<T>(IReadOnlyList<T>? lines) => Require(
        lines is { Count: >= 1 and <= MaxLines } && lines.All(line => line is not null),
        "lines",
        $"Enter 1 to {MaxLines} lines.");

    public static PurchaseTerms GetKnown(this IReadOnlyDictionary<string, PurchaseTerms> products, string productId) =>
        products.GetValueOrDefault(productId) ?? throw new PurchaseException(
            "productId", $"The product \"{productId}\" is in neither the catalogue nor any sale.");

    /// <summary>Returns the supplier that the products have in common, or null if they have none.</summary>
    public static string? GetSupplier(IEnumerable<PurchaseTerms> products)
    {
        var all = products.Select(product => product.Supplier).OfType<string>().Distinct().ToArray();
        Require(
            all.Length <= 1,
            "supplier",
            $"The products have different suppliers, such as {string.Join(" and ", all.Take(2))}. "
                + "Choose one, or write an order for each.");
        return all.FirstOrDefault();
    }

    /// <summary>Adds or replaces a line.</summary>
    public static Purchase Put(this Purchase order, PurchaseLine line) =>
        order with { Lines = [.. order.Lines.Take(line.Position - 1), line, .. order.Lines.Skip(line.Position)] };

    private static void RequireLength(string? text, string field, int max) =>
        Require(text is null || text.Length <= max, field, $"Use at most {max} characters.");
}
