using Ecom.Contracts.Models;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>The messages that ingestion puts around a history. Each is newer than the one before.</summary>
internal static class HistoryMarks
{
    private static int _seconds;

    public static HistoryStateChanged Begin() => new()
    {
        EventId = Guid.NewGuid(),
        ChangedAt = DateTimeOffset.UnixEpoch.AddSeconds(Interlocked.Increment(ref _seconds)),
        IsArriving = true,
    };

    public static HistoryStateChanged End(int orders = 0) => Begin() with { IsArriving = false, Orders = orders };
}
