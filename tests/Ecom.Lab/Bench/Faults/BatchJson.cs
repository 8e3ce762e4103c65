using System.Net.Http.Json;

namespace Ecom.Lab.Bench.Faults;

/// <summary>A batch of events and its answer, as ingestion writes them.</summary>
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

    /// <summary>What the answer says of each event, in their order.</summary>
    public static async Task<IReadOnlyList<Result>> ReadResultsAsync(
        HttpResponseMessage answer, CancellationToken cancellation) =>
        (await answer.Content.ReadFromJsonAsync<Answer>(cancellation))?.Results ?? [];

    private sealed record Answer
    {
        public IReadOnlyList<Result> Results { get; init; } = [];
    }

    /// <summary>What became of one event.</summary>
    public sealed record Result
    {
        public required string Status { get; init; }

        public required Guid EventId { get; init; }
    }
}
