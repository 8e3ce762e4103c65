using System.Text.Json;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.Products;

namespace Ecom.Ingestion.Undo;

/// <summary>A report about an order or a product that an import has touched.</summary>
internal sealed record JournalEntry
{
    public const string OrderPrefix = "order ";
    public const string ProductPrefix = "product ";

    /// <summary>A prefix and the id of the order or product.</summary>
    public required string Subject { get; init; }

    /// <summary>The import or the client, a space, and what identifies the report among theirs.</summary>
    public required string Key { get; init; }

    public Guid? ImportId { get; init; }

    public Guid EventId { get; init; }

    public string? BusinessId { get; init; }

    /// <summary>The history or product before an import's first report; null if there was none.</summary>
    public string? Before { get; set; }

    /// <summary>The event; null unless undoing another import would have to apply it again.</summary>
    public string? Report { get; init; }

    public string[]? Owners { get; set; }

    public string GetId() => Subject.Split(' ', 2)[1];

    public bool IsProduct() => Subject.StartsWith(ProductPrefix, StringComparison.Ordinal);

    public void SetBefore(ProductRow? product) =>
        Before = product is null ? null : JsonSerializer.Serialize(product, ProductRow.Json);

    public void SetBefore(OrderHistory history)
    {
        var json = OrderStore.Serialize(history);
        Before = json == OrderStore.Serialize(new() { OrderId = history.OrderId }) ? null : json;
        Owners = history.GetOwners() is [_, ..] owners ? [.. owners.Union(Owners ?? [])] : Owners;
    }
}
