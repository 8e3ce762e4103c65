using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Lines of an order or refund: a faulty line is refused by itself, the lines of one product are merged.
/// </summary>
internal sealed class OrderLines(MoneyReader money, PersonalData personal, int mostLines)
{
    /// <summary>
    /// What an event states as its goods: <c>products</c>, else <c>items</c>, else the product that it names itself.
    /// Null if it has none of these.
    /// </summary>
    public static IReadOnlyList<JsonElement>? Find(Fields properties) =>
        properties.Array("products") is { } products ? [.. products.EnumerateArray()]
        : Items(properties) is { Length: > 0 } items ? items
        : !properties.Lacks("product_id") || !properties.Lacks("sku") ? [properties.Element] : null;

    // Under this name other vocabularies have items of another form, which say nothing here.
    private static JsonElement[] Items(Fields properties) =>
        properties.Value("items") is { ValueKind: JsonValueKind.Array } items
            && items.EnumerateArray().All(item => item.ValueKind == JsonValueKind.Object
                && (item.TryGetProperty("product_id", out _) || item.TryGetProperty("productId", out _)
                    || item.TryGetProperty("sku", out _)))
                ? [.. items.EnumerateArray()] : [];

    /// <summary>Reads <c>products</c>. Sets the event's fault if it is absent, too long, or leaves no line.</summary>
    /// <param name="properties">Of the event.</param>
    /// <param name="currency">Of all prices.</param>
    /// <param name="unpriced">Takes the products without a price, at 0; null if each must have one.</param>
    public ReadLines Read(Fields properties, EventCurrency currency, ISet<string>? unpriced = null)
    {
        if (Find(properties) is not { } products)
        {
            properties.Fail(Reasons.ProductsMissing, "products");
            return ReadLines.None(0);
        }

        var count = products.Count;
        if (count > mostLines)
        {
            properties.Fail(Reasons.TooManyLines, "products", $"{count} lines, at most {mostLines}");
            return ReadLines.None(count);
        }

        var (merged, rejected) = Merge(products, properties, currency, unpriced);
        if (merged.Count == 0)
        {
            properties.Fail(Reasons.NoValidLine, "products", count == 0 ? "no line" : "every line was rejected");
        }

        return new ReadLines(
            [.. merged.Select(line => line.Value.ToOrderLine(line.Key, minor => money.OfMinor(minor, currency)))],
            merged.Values.Sum(line => line.Amount),
            rejected,
            count);
    }

    /// <summary>
    /// What a payment is for, and how much of it are gift cards; lines that cannot be read are left out.
    /// </summary>
    public (IReadOnlyList<OrderLine> Lines, Money? GiftCards) Goods(Fields properties, EventCurrency currency)
    {
        var describing = properties.Describing;
        if (describing.Array("products") is not { } products || products.GetArrayLength() == 0)
        {
            return ([], null);
        }

        var read = Read(describing, currency, new HashSet<string>());
        foreach (var line in read.Rejected)
        {
            properties.Fault.LeaveOut(new Rejection(line.Reason, line.Path));
        }

        var giftCards = products.EnumerateArray().Take(read.Lines.Count == 0 ? 0 : mostLines)
            .Where(product => new Fields(product, "", new Fault(), describes: true).Flag("gift_card") == true)
            .Select(product => LineReader.Read(
                product, new Fields(product, "", new Fault()), currency, new HashSet<string>()))
            .Sum(line => line.Price * line.Quantity);
        return (read.Lines, money.OfMinor(giftCards, currency));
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
            var fault = new Fault();
            var line = LineReader.Read(
                product, new Fields(product, path, fault, unsigned: properties.IsUnsigned), currency, unpriced);
            if (fault.Rejection is { } rejection)
            {
                rejected.Add(new RejectedLine(rejection.Reason, rejection.Path, Redaction.Redact(product, personal)));
                continue;
            }

            foreach (var value in fault.LeftOut)
            {
                properties.Fault.LeaveOut(value);
            }

            if (!merged.TryGetValue(line.ProductId, out var whole))
            {
                merged.Add(line.ProductId, whole = new MergedLine());
            }

            whole.Add(line);
        }

        return (merged, rejected);
    }
}
