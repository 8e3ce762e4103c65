namespace Ecom.Recommendation.Responses;

/// <summary>The outcomes that an event credits to a response.</summary>
internal sealed record Credit
{
    public required ResponseId Response { get; init; }

    /// <summary>Event time.</summary>
    public required DateTimeOffset At { get; init; }

    public long Clicks { get; init; }

    public long Carts { get; init; }

    /// <summary>Order lines.</summary>
    public long Orders { get; init; }

    /// <summary>Minor units of the base currency.</summary>
    public long Revenue { get; init; }

    /// <inheritdoc cref="OutcomeEvent.Deductions"/>
    public long Deductions { get; init; }
}
