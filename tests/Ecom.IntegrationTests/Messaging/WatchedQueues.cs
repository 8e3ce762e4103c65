using System.Collections;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>
/// Queue names for the consumer monitor, which enumerates all of them only if each queue has a consumer.
/// </summary>
internal sealed class WatchedQueues(IReadOnlyList<string> names) : IReadOnlyList<string>
{
    private int _completeChecks;

    /// <summary>Gets how often the monitor has found a consumer on every queue.</summary>
    public int CompleteChecks => Volatile.Read(ref _completeChecks);

    public int Count => names.Count;

    public string this[int index] => names[index];

    public IEnumerator<string> GetEnumerator()
    {
        foreach (var name in names)
        {
            yield return name;
        }

        Interlocked.Increment(ref _completeChecks);
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
