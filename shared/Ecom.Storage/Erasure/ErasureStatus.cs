using Ecom.Api;
using Ecom.Storage.Customers;

namespace Ecom.Storage.Erasure;

/// <summary>Adds a service's own facts to the status of an erasure.</summary>
public interface IErasureDetails
{
    /// <summary>The watched tables that change when an erasure makes progress.</summary>
    IReadOnlyList<string> Tables { get; }

    /// <summary>Returns the status with the service's facts about the person.</summary>
    Task<ErasureStatus> AddAsync(ErasureStatus status, DataSubject subject, CancellationToken cancellation);
}

/// <summary>The state of a customer's erasure in one service.</summary>
/// <param name="FinishedAt">When the service finished. Null if no erasure was requested, or it is not finished.</param>
public sealed record ErasureStatus(DateTimeOffset? FinishedAt)
{
    /// <summary>When the finished erasure was requested. It tells two erasures of one id apart.</summary>
    public DateTimeOffset? RequestedAt { get; init; }

    /// <summary>The deletions in connected tools. Only profiling reports them.</summary>
    public IReadOnlyList<DestinationErasure>? Destinations { get; init; }

    /// <summary>Whether an erasure would reach a mail tool. Only profiling reports it.</summary>
    public bool? HasMailTools { get; init; }

    /// <summary>What the erasure has kept. Only fraud reports it.</summary>
    public LegalHold? LegalHold { get; init; }

    /// <summary>What an erasure would keep if it were requested now. Only fraud reports it.</summary>
    public LegalHold? ExpectedHold { get; init; }

    /// <summary>The open cases that keep the erasure from finishing. Only fraud reports them.</summary>
    public LegalHold? CaseHold { get; init; }

    /// <summary>The open cases that an erasure would wait for. Only fraud reports them.</summary>
    public LegalHold? ExpectedCaseHold { get; init; }

    /// <summary>The number of open cases about the person. Only fraud reports it.</summary>
    public int? OpenCases { get; init; }
}

/// <summary>The deletion of a person in a connected tool.</summary>
/// <param name="Name">The destination's name.</param>
/// <param name="FinishedAt">When the tool accepted the deletion, or null if it has not.</param>
/// <param name="Error">Why the last attempt failed.</param>
public sealed record DestinationErasure(string Name, DateTimeOffset? FinishedAt, string? Error)
{
    /// <summary>The number of contacts that a mail tool has deleted.</summary>
    public int? DeletedContacts { get; init; }

    /// <summary>The number of contacts that were kept, because they have the person's id but another address.</summary>
    public int? KeptContacts { get; init; }
}
