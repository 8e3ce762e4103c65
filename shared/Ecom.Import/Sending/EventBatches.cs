namespace Ecom.Import.Sending;

/// <summary>Cuts a sequence into batches that the server takes. The same one always gives the same batches.</summary>
public static class EventBatches
{
    /// <summary>Events or products in one request.</summary>
    public const int MostEvents = 500;

    /// <summary>The server's limit for a request is 1 MB; the rest is for the batch's own text.</summary>
    public const int MostBytes = 1_000_000;

    /// <param name="items">Events or products.</param>
    /// <param name="length">Bytes of one.</param>
    /// <returns>Batches that follow each other; an item larger than the limit is alone in its batch.</returns>
    public static IEnumerable<IReadOnlyList<T>> Cut<T>(IEnumerable<T> items, Func<T, int> length)
    {
        var batch = new List<T>();
        var bytes = 0;
        foreach (var item in items)
        {
            if (batch.Count == MostEvents || (batch.Count > 0 && bytes + length(item) + 1 > MostBytes))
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
