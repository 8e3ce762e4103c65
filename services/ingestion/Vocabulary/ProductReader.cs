using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Cleaning;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Converts a catalogue product to <see cref="ProductChanged"/>. Its version is assigned when it is written.
/// </summary>
internal sealed class ProductReader(
    MoneyConverter converter, PersonalData personal, int largestEventBytes, int deepestEvent)
{
    private readonly MoneyReader _money = new(converter);

    /// <param name="json">One well-formed JSON value.</param>
    /// <param name="receipt">The details of the request.</param>
    /// <param name="productId">The id from the URL, or null to read it from the product.</param>
    public ReadEvent Read(ReadOnlyMemory<byte> json, Receipt receipt, string? productId = null)
    {
        var fault = new Fault();
        if (json.Length > largestEventBytes)
        {
            fault.Set(new Rejection(Reasons.EventTooLarge, "$", $"at most {largestEventBytes} bytes"));
            return Result(default, receipt, fault, null);
        }

        try
        {
            using var document = JsonDocument.Parse(json, new JsonDocumentOptions { MaxDepth = deepestEvent });
            return Read(document.RootElement, receipt, fault, productId);
        }
        catch (JsonException)
        {
            fault.Set(new Rejection(Reasons.EventTooDeep, "$", $"at most {deepestEvent} levels"));
            return Result(default, receipt, fault, null);
        }
    }

    private ReadEvent Read(JsonElement json, Receipt receipt, Fault fault, string? productId)
    {
        if (json.ValueKind != JsonValueKind.Object)
        {
            fault.Set(new Rejection(Reasons.NotAnObject, "$"));
            return Result(json, receipt, fault, null);
        }

        var fields = new Fields(json, "$", fault);
        var id = ProductFields.Id(fields, productId);
        var name = fields.Description("name");
        var isMerged = fields.Flag("merge") ?? false;
        var stated = ProductFields.Stated(fields, name, isMerged);
        var backfill = fields.Flag("backfill") ?? false;
        var changedAt = ProductFields.ChangedAt(fields, receipt.ReceivedAt, backfill);
        var (from, until) = ProductFields.Availability(fields);
        var eventId = Guid.CreateVersion7(receipt.ReceivedAt);
        var stock = ProductFields.Stock(fields);
        return Result(json, receipt, fault, new ProductChanged
        {
            EventId = eventId,
            ProductId = id,
            Version = 0,
            Name = name ?? (isMerged ? id : ""),
            Brand = fields.Description("brand"),
            Category = CategoryPath.Clean(fields.Description("category")),
            Price = _money.Price(fields, "price", changedAt),
            Cost = _money.Price(fields, "cost", changedAt),
            Stock = stock,
            StockReportedAt = stock is null ? null : changedAt,
            Active = fields.Flag("active") ?? true,
            AvailableFrom = from,
            AvailableUntil = until,
            Attributes = ProductFields.Attributes(json, fields),
            ChangedAt = changedAt,
            ReceivedAt = receipt.ReceivedAt,
            Backfill = backfill,
            PartitionKey = id,
            TraceParent = receipt.TraceParent,
        }) with
        { Stated = stated, Payload = Payload(json, fault.Rejection is not null || stated is not null) };
    }

    private ReadEvent Result(JsonElement json, Receipt receipt, Fault fault, ProductChanged? product)
    {
        var eventId = product?.EventId ?? Guid.CreateVersion7(receipt.ReceivedAt);
        var isRefused = fault.Rejection is not null;
        return new ReadEvent
        {
            EventId = eventId,
            MessageId = eventId.ToString(),
            Client = receipt.Client,
            Kind = nameof(ProductChanged),
            Message = isRefused ? null : product,
            Rejection = fault.Rejection,
            OccurredAt = product?.ChangedAt ?? receipt.ReceivedAt,
            ReceivedAt = receipt.ReceivedAt,
            TraceParent = receipt.TraceParent,
            Backfill = product?.Backfill ?? false,
            LeftOut = fault.LeftOut,
            Payload = Payload(json, isRefused),
        };
    }

    private string? Payload(JsonElement json, bool isKept) =>
        isKept && json.ValueKind != JsonValueKind.Undefined ? Redaction.Redact(json, personal) : null;
}
