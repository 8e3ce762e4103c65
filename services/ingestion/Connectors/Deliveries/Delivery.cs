using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Ingestion.Customers;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>A stored webhook or pulled object while it is processed.</summary>
internal sealed class Delivery
{
    public required long Id { get; init; }

    public required string Source { get; init; }

    public required string Topic { get; init; }

    /// <summary>The object. It is undefined if it cannot be decrypted.</summary>
    public required JsonElement Json { get; init; }

    public required string[] Owners { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    public List<ReadOnlyMemory<byte>> Products { get; } = [];

    public List<ReadOnlyMemory<byte>> Events { get; } = [];

    public string State { get; private set; } = States.Processed;

    public List<string> Details { get; } = [];

    /// <summary>The key of the object whose arrival makes the delivery pending again.</summary>
    public string? WaitsFor { get; set; }

    /// <summary>Whether the body names an erased customer, and must be deleted.</summary>
    public bool IsErased { get; set; }

    /// <summary>The shop's customer whom the object is about, or null.</summary>
    public ShopAccount? Account { get; set; }

    /// <summary>Whether one of its events has been accepted.</summary>
    public bool HasCounted { get; set; }

    /// <summary>Sets the outcome. A failure is not replaced by another state.</summary>
    public void Mark(string state, string detail)
    {
        State = State == States.Failed ? State : state;
        Details.Add(detail);
    }

    /// <summary>Replaces the outcome, whose details may name the customer.</summary>
    public void MarkErased()
    {
        State = HasCounted ? States.Processed : States.Skipped;
        Details.Clear();
        Details.Add(HasCounted ? "The customer was erased, so it counts without them." : "The customer was erased.");
    }

    /// <summary>Records what the vendor's mapping has left out, and why.</summary>
    public void Report(VendorEvents mapped)
    {
        foreach (var reason in mapped.Skipped)
        {
            Mark(States.Skipped, reason);
        }

        foreach (var error in mapped.Errors)
        {
            Mark(States.Failed, $"The body cannot be read: {error}.");
        }
    }

    /// <summary>Changes some fields of a product, except those that have changed since the given time.</summary>
    public void UpdateProduct(string productId, DateTimeOffset at, JsonObject fields)
    {
        (fields["product_id"], fields["changed_at"]) = (productId, at);
        (fields["merge"], fields["backfill"]) = (true, Source == Sources.History);
        Products.Add(JsonSerializer.SerializeToUtf8Bytes(fields));
    }
}

/// <summary>Where a delivery comes from.</summary>
internal static class Sources
{
    public const string Webhook = "webhook";
    public const string Pull = "pull";
    public const string History = "history";
}

/// <summary>The states of a delivery.</summary>
internal static class States
{
    public const string Pending = "pending";
    public const string Waiting = "waiting";
    public const string Processed = "processed";
    public const string Skipped = "skipped";
    public const string Failed = "failed";

    public static readonly string[] All = [Pending, Waiting, Processed, Skipped, Failed];
}
