using System.Collections.Concurrent;
using Ecom.Import.Sending;

namespace Ecom.Lab.Bench.Faults;

/// <summary>Records the system's responses to every attempt of every event.</summary>
internal sealed class Ledger
{
    private readonly ConcurrentDictionary<string, Entry> _entries = new();
    private int _contradictions;
    private int _retries;

    /// <summary>The number of requests that failed and were retried.</summary>
    public int Retries => _retries;

    /// <summary>The number of responses that gave an event a different id from before.</summary>
    public int Contradictions => _contradictions;

    /// <summary>The number of events without a response.</summary>
    public int Unanswered => _entries.Values.Count(entry => entry.EventId is null && !entry.Rejected);

    /// <summary>The number of valid events that were rejected and invalid events that were accepted.</summary>
    public int Misjudged => _entries.Values.Count(entry =>
        entry.Rejected ? entry.Fact is not null : entry is { Fact: null, EventId: not null });

    public int Rejected => _entries.Values.Count(entry => entry.Rejected);

    public int Sent => _entries.Count;

    /// <summary>The server-assigned ids of all events confirmed as stored.</summary>
    public IReadOnlySet<Guid> Confirmed =>
        _entries.Values.Select(entry => entry.EventId).OfType<Guid>().ToHashSet();

    /// <summary>The expected effects of the accepted events.</summary>
    public IEnumerable<Fact> Facts =>
        _entries.Values.Where(entry => entry.EventId is not null).Select(entry => entry.Fact).OfType<Fact>();

    public void Expect(PlannedEvent planned) => _entries.TryAdd(planned.MessageId, new Entry(planned.Fact));

    public void Retried() => Interlocked.Increment(ref _retries);

    public void Record(string messageId, string status, Guid eventId)
    {
        var entry = _entries[messageId];
        lock (entry)
        {
            if (status == ItemResult.Rejected)
            {
                entry.Rejected = true;
            }
            else if (entry.EventId is { } known && known != eventId)
            {
                Interlocked.Increment(ref _contradictions);
            }
            else
            {
                entry.EventId = eventId;
            }
        }
    }

    private sealed class Entry(Fact? fact)
    {
        public Fact? Fact => fact;

        public Guid? EventId { get; set; }

        public bool Rejected { get; set; }
    }
}
