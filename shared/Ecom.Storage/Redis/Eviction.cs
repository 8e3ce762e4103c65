using System.Globalization;

namespace Ecom.Storage.Redis;

/// <summary>
/// The last eviction that a service saw on a primary. It is part of the marker's id, so it changes the epoch, all
/// replicas share it, and it outlasts the server's counter.
/// </summary>
/// <param name="Run">The run id of the server that evicted.</param>
/// <param name="Keys">Its count of evicted keys.</param>
/// <param name="MaxMemory">Its memory limit at the time.</param>
/// <param name="SeenAt">When the count last changed, in Unix seconds.</param>
/// <param name="Backoff">The seconds after that for which rebuilds wait.</param>
internal sealed record Eviction(string Run, long Keys, long MaxMemory, long SeenAt, long Backoff)
{
    private const long MinBackoff = 30;
    private const long MaxBackoff = 3_600;
    private const long BackoffResetAfter = 6 * MaxBackoff;

    /// <summary>Returns the eviction in a marker's id, or null if it has none.</summary>
    public static Eviction? Parse(string markerId)
    {
        return markerId.Split('_') is [_, var run, var keys, var maxMemory, var seenAt, var backoff]
            ? new(run, Number(keys), Number(maxMemory), Number(seenAt), Number(backoff))
            : null;

        static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
    }

    /// <summary>Returns a new eviction if the server's count has changed since the last one.</summary>
    public static Eviction? Detect(Eviction? last, string run, RedisInfo info, DateTimeOffset now)
    {
        if (info.EvictedKeys == (last?.Run == run ? last.Keys : 0))
        {
            return null;
        }

        // An eviction after the backoff means that the rebuilt data does not fit either.
        var seconds = now.ToUnixTimeSeconds();
        var backoff = last is null || seconds > last.SeenAt + BackoffResetAfter ? MinBackoff
            : seconds < last.SeenAt + last.Backoff ? last.Backoff
            : Math.Min(2 * last.Backoff, MaxBackoff);
        return new(run, info.EvictedKeys, info.MaxMemory, seconds, backoff);
    }

    /// <summary>Returns whether the backoff is running, and nobody has added memory or turned eviction off.</summary>
    public bool IsOngoing(RedisInfo info, DateTimeOffset now) =>
        now.ToUnixTimeSeconds() < SeenAt + Backoff
        && info is { MaxMemory: not 0, EvictionPolicy: not null }
        && info.MaxMemory <= MaxMemory;

    public string CreateMarkerId() =>
        string.Create(CultureInfo.InvariantCulture, $"{Guid.NewGuid():N}_{Run}_{Keys}_{MaxMemory}_{SeenAt}_{Backoff}");
}
