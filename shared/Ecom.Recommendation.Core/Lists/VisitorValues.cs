using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists;

/// <summary>The values that Redis holds for one visitor.</summary>
internal sealed record VisitorValues
{
    /// <summary>The values for a request without a visitor.</summary>
    public static VisitorValues Nobody { get; } = new();

    /// <summary>The values when Redis is unavailable and nothing is cached for the visitor.</summary>
    public static VisitorValues Unavailable { get; } = new() { IsUnavailable = true };

    public string? Visitor { get; init; }

    /// <summary>The generation that the list belongs to.</summary>
    public long Generation { get; init; }

    /// <summary>A <see cref="CompactList"/>; null if there is none.</summary>
    public byte[]? List { get; init; }

    /// <summary>A <see cref="VisitorState"/>; null if there is none.</summary>
    public byte[]? State { get; init; }

    /// <summary>Whether Redis is unavailable, so that the values are the last known ones or missing.</summary>
    public bool IsUnavailable { get; init; }
}

/// <summary>A value to write for a visitor.</summary>
/// <param name="Visitor">The visitor's key.</param>
/// <param name="Sequence">The sequence number of the data that the value was built from.</param>
/// <param name="Value">The value.</param>
/// <param name="Lifetime">
/// The time to live. Null means no expiry for customers and the session lifetime for browsers.
/// </param>
internal sealed record VisitorValue(string Visitor, long Sequence, byte[] Value, TimeSpan? Lifetime = null);
