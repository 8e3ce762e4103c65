using System.Text.Json;
using Ecom.Import.Vendors;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>The newest version of a vendor's product, with the ids that it has in Ecom.</summary>
internal sealed record KnownProduct(
    JsonElement? Json, DateTimeOffset UpdatedAt, DateTimeOffset? DeletedAt, string[] ProductIds)
{
    /// <summary>The product ids by variant; null until the product has been published.</summary>
    public Dictionary<string, string>? Variants { get; init; }

    /// <summary>The shown price divided by the entered one. Only pulls have it, so webhooks reuse it.</summary>
    public decimal? DisplayFactor { get; init; }

    // A product that has changed since its deletion was restored.
    public DateTimeOffset? GetDeletion() => DeletedAt >= UpdatedAt ? DeletedAt : null;

    public IEnumerable<string> ListVariations() => Json?.Items("variations").Select(id => $"{id}") ?? [];
}
