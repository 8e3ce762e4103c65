using Ecom.Ingestion.Envelopes;
using Ecom.Storage.Erasure;
using Npgsql;

namespace Ecom.Ingestion.Customers;

/// <summary>Rejects the events that an erasure covers.</summary>
internal static class ErasedEventCheck
{
    private const string Remedy = "if they have returned, reinstate them under Settings > Privacy, or send their";
    private const string Route = "POST /v1/privacy/reinstatements";

    /// <summary>The rejection of an event from before an erasure, whose ids are otherwise in use.</summary>
    public static Rejection Old { get; } =
        new(Reasons.Erased, "$", "the event is from before its person was erased, or has no date");

    /// <summary>Returns for each event why it must not be stored, or null.</summary>
    public static async Task<Rejection?[]> RejectAsync(
        NpgsqlConnection connection, ErasedIds erased, IReadOnlyList<ReadEvent> events, CancellationToken cancellation)
    {
        var found = await erased.FindAsync(
            connection, events.SelectMany(e => new[] { e.CustomerId, e.AnonymousId, GetGuestEmail(e) }), cancellation);
        var erasedAt = await erased.FindTimesAsync(
            connection, events.Select(GetGuestEmail).OfType<string>().Where(found.Contains), cancellation);
        return [.. events.Select(read => Reject(read, found) ?? (IsOld(read) ? Old : null))];

        // Like a new account, a new order on a new browser is accepted.
        bool IsOld(ReadEvent read) => GetGuestEmail(read) is { } email
            && (erasedAt.TryGetValue(email, out var at) ? read.OccurredAt < at : found.Covers(email, read.OccurredAt));
    }

    private static string? GetGuestEmail(ReadEvent read) => read.CustomerId is null ? read.BuyerEmailHash : null;

    private static Rejection? Reject(ReadEvent read, ErasedSet erased) =>
        erased.Contains(read.CustomerId ?? "")
            ? new(Reasons.Erased, "$", $"the customer asked to be forgotten; {Remedy} customerId to {Route}")
        : erased.Contains(read.AnonymousId ?? "")
            ? new(Reasons.Erased, "$", $"the browser's user asked to be forgotten; {Remedy} anonymousId to {Route}")
        : erased.Covers(read.CustomerId ?? read.AnonymousId, read.IsUndated ? ErasedSet.Beginning : read.OccurredAt)
            ? Old
        : null;
}
