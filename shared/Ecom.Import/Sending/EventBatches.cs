namespace Ecom.Import.Sending;

/// <summary>
/// Splits a sequence into batches within the server's limits. The same input always gives the same batches.
/// </summary>
public static class EventBatches
{
    /// <summary>The maximum number of events or products per request.</summary>
    public const int MaxEvents = 500;

    /// <summary>The server's request limit is 1 MB. The remainder is reserved for the batch envelope.</summary>
    public const int MaxBytes = 1_000_000;

    /// <param name="items">Events or products.</param>
    /// <param name="length">Returns the size of an item in bytes.</param>
    /// <returns>Consecutive batches. An item above the size limit gets a batch of its own.</returns>
    public static IEnumerable<IReadOnlyList<T>> Split<T>(IEnumerable<T> items, Func<T, int> length)
    {
        var batch = new List<T>();
        var bytes = 0;
        foreach (var item in items)
        {
            if (batch.Count == MaxEvents || (batch.Count > 0 && bytes + length(item) + 1 > MaxBytes))
            {
                yield return batch;
                (batch, bytes) = ([], 0);
            }

            batch.Add(item);
            bytes += length(item) + 1;
        }

        if (batch.Count > 0)
        {
            yield return batch;
        }
    }
}
