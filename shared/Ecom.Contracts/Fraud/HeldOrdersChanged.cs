namespace Ecom.Contracts.Fraud;

/// <summary>The orders that must be held may have changed. It names none of them. Published by fraud.</summary>
public sealed record HeldOrdersChanged
{
    /// <summary>The id of this message.</summary>
    public required Guid EventId { get; init; }
}
