using System.ComponentModel.DataAnnotations;

namespace Ecom.FeatureStore.Endpoints;

/// <summary>Body of a request for a training set.</summary>
/// <example>
/// {"entity": "customer", "features": ["customer_orders_30d"], "rows": [{"id": "ann",
///  "at": "2026-03-01T00:00:00Z"}], "labels": [{"name": "orders", "events": ["OrderPlaced"],
///  "window": "30.00:00:00"}]}
/// </example>
internal sealed record TrainingSetAsked
{
    /// <summary>customer, product, session, device, ip or card.</summary>
    [Required]
    public string? Entity { get; init; }

    /// <summary>Features wanted; empty or absent is all.</summary>
    public IReadOnlyList<string>? Features { get; init; }

    /// <summary>The rows wanted. Absent: one for every entity known at <see cref="At"/>.</summary>
    public IReadOnlyList<RowAsked>? Rows { get; init; }

    /// <summary>One instant for every entity that had an event before it, in place of rows.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>What to count after each row's instant.</summary>
    public IReadOnlyList<LabelAsked>? Labels { get; init; }
}
