using Ecom.Messaging.Pages;

namespace Ecom.Messaging;

/// <summary>Collects messages that each replace a row, such as changed products.</summary>
public static class UpsertBatches
{
    /// <summary>Creates a batcher whose batches name each id once, so that one upsert can write them.</summary>
    public static MessageBatcher<T> Create<T>(
        Func<T, string> getId, Func<IReadOnlyList<T>, CancellationToken, Task> write) =>
        new(Page.MaxItems, write, message => [getId(message).GetHashCode(StringComparison.Ordinal)]);
}
