using System.Text.Json;

namespace Ecom.Contracts.Privacy;

/// <summary>A service has applied an erasure, or has made progress with what the erasure waits for.</summary>
public sealed record ErasureReported
{
    /// <summary>The id of this message.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The reporting service, such as "fraud".</summary>
    public required string Service { get; init; }

    /// <summary>The keyed hash under which the register finds the customer. Two of their ids can share it.</summary>
    public required string CustomerHash { get; init; }

    /// <summary>The keyed hash of exactly the id that was erased.</summary>
    public required string IdHash { get; init; }

    /// <summary>When the erasure was requested, UTC.</summary>
    public required DateTimeOffset RequestedAt { get; init; }

    /// <summary>When the service read its status, UTC.</summary>
    public required DateTimeOffset ReportedAt { get; init; }

    /// <summary>Whether the erasure waits for no fraud case and no destination any more.</summary>
    public required bool IsFinal { get; init; }

    /// <summary>The fields of the service's <c>GET /v1/customers/{customerId}/erasure</c> that describe it.</summary>
    public required JsonElement Status { get; init; }
}
