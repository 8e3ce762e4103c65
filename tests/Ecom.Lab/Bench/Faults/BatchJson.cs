namespace Ecom.Lab.Bench.Faults;

/// <summary>Serializes event batches and parses ingestion's responses.</summary>
internal static class BatchJson
{
    public static byte[] Body(IReadOnlyList<PlannedEvent> batch)
    {
        using var stream = new MemoryStream();
        stream.Write("{\"batch\":["u8);
        foreach (var (index, planned) in batch.Index())
        {
            stream.Write(index == 0 ? ""u8 : ","u8);
            stream.Write(planned.Json.Span);
        }

        stream.Write("]}"u8);
        return stream.ToArray();
    }

    /// <summary>Reads the result of each event, in order.</summary>
    public static async Task<IReadOnlyList<Result>> ReadResultsAsync(
        HttpResponseMessage response, CancellationToken cancellation) =>
        (await response.Content.ReadFromJsonAsync<BatchResponse>(cancellation))?.Results ?? [];

    private sealed record BatchResponse
    {
        public IReadOnlyList<Result> Results { get; init; } = [];
    }

    /// <summary>The result of one event.</summary>
    public sealed record Result
    {
        public required string Status { get; init; }

        public required Guid EventId { get; init; }
    }
}
