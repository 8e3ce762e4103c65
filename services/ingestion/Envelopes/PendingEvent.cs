using Ecom.Contracts.Catalogue;

namespace Ecom.Ingestion.Envelopes;

/// <summary>An event with its state while its transaction runs. It is accepted unless a step settles it.</summary>
internal sealed class PendingEvent(ReadEvent read)
{
    private EventOutcome? _settled;

    public ReadEvent Read { get; } = read;

    /// <summary>The earlier event with the same key in this transaction, whose fate it shares; else null.</summary>
    public PendingEvent? Original { get; set; }

    /// <summary>The complete product after an accepted change of it; else null.</summary>
    public ProductChanged? Product { get; set; }

    /// <summary>Whether a step has rejected it or found it to be a duplicate of a stored event.</summary>
    public bool IsSettled => _settled is not null;

    /// <summary>Whether it is still to be written.</summary>
    public bool IsOpen => !IsSettled && Original is null;

    /// <summary>Why a step has rejected this very event; null if none has.</summary>
    public Rejection? Rejection => _settled?.Rejection;

    /// <summary>The outcome for the sender, once all steps have run.</summary>
    public EventOutcome Outcome => Original?.Outcome switch
    {
        null => _settled ?? new EventOutcome(OutcomeStatus.Accepted, Read.EventId),
        { Rejection: not null } rejected => rejected with { EventId = Read.EventId },
        var first => new EventOutcome(OutcomeStatus.Duplicate, first.EventId),
    };

    /// <summary>Rejects it, or marks it as a duplicate.</summary>
    public void Settle(EventOutcome outcome) => _settled = outcome;
}
