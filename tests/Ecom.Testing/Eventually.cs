using System.Diagnostics;

namespace Ecom.Testing;

/// <summary>Polls for results that an event-driven system produces asynchronously.</summary>
public static class Eventually
{
    // Long enough for a correct result on a busy two-core machine. A wrong result fails anyway.
    private const int TimeoutSeconds = 120;
    private const int ReadsPerSecond = 2;
    private const int MinIntervalMs = 30;

    /// <summary>Reads until the value meets the condition. On timeout, fails with the last value.</summary>
    /// <remarks>
    /// A missing key or element counts as a value that does not meet the condition yet. A minimum number of reads is
    /// made even if the machine stalled.
    /// </remarks>
    public static async Task<T> ReadAsync<T>(Func<Task<T>> read, Func<T, bool> predicate, int seconds = TimeoutSeconds)
    {
        var watch = Stopwatch.StartNew();
        for (var reads = 1; ; reads++)
        {
            object? seen;
            try
            {
                var value = await read();
                if (predicate(value))
                {
                    return value;
                }

                seen = value;
            }
            catch (Exception missing) when (
                missing is KeyNotFoundException or IndexOutOfRangeException or ArgumentOutOfRangeException)
            {
                seen = missing;
            }

            if (watch.Elapsed > TimeSpan.FromSeconds(seconds) && reads >= seconds * ReadsPerSecond)
            {
                Xunit.Assert.Fail($"Not within {seconds} s. Last seen: {seen}");
            }

            // Polling uses processor time that the awaited work needs, so back off as time passes.
            var interval = Math.Clamp(watch.ElapsedMilliseconds / 6, MinIntervalMs, 300);
            await Task.Delay(TimeSpan.FromMilliseconds(interval), TimeProvider.System);
        }
    }

    /// <summary>Waits until the condition holds, or fails on timeout.</summary>
    public static Task BeTrueAsync(Func<Task<bool>> condition, int seconds = TimeoutSeconds) =>
        ReadAsync(condition, holds => holds, seconds);

    /// <summary>Waits until a synchronous condition holds, or fails on timeout.</summary>
    public static async Task BeTrueAsync(Func<bool> condition, string failure = "False")
    {
        // Such a condition costs nothing to read, and often holds within milliseconds.
        for (var pause = 1; pause < MinIntervalMs; pause *= 2)
        {
            if (condition())
            {
                return;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(pause), TimeProvider.System);
        }

        await ReadAsync(() => Task.FromResult(condition() ? null : failure), seen => seen is null);
    }
}
