using System.Collections;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>Names of queues for the watch of consumers, which reads to their end only if each has a consumer.</summary>
internal sealed class WatchedQueues(IReadOnlyList<string> names) : IReadOnlyList<string>
{
    private int _wholeLooks;

    /// <summary>How often the watch has found a consumer on every queue.</summary>
    public int WholeLooks => Volatile.Read(ref _wholeLooks);

    public int Count => names.Count;

    public string this[int index] => names[index];

    public IEnumerator<string> GetEnumerator()
    {
        foreach (var name in names)
        {
            yield return name;
        }

        Interlocked.Increment(ref _wholeLooks);
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
