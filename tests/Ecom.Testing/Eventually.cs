using System.Diagnostics;

namespace Ecom.Testing;

/// <summary>Waits for what an event-driven system does soon.</summary>
public static class Eventually
{
    // A machine of two cores with other work: a correct result is never this late, and a wrong one fails anyway.
    private const int Patience = 120;
    private const int ReadsPerSecond = 2;

    /// <summary>Reads until the value fits; fails with the last value seen when the time is over.</summary>
    /// <remarks>
    /// A key or an element that is missing may still come, so it counts as a value that does not fit. A machine that
    /// stood still meanwhile is given its reads all the same.
    /// </remarks>
    public static async Task<T> ReadAsync<T>(Func<Task<T>> read, Func<T, bool> fits, int seconds = Patience)
    {
        var watch = Stopwatch.StartNew();
        for (var reads = 1; ; reads++)
        {
            object? seen;
            try
            {
                var value = await read();
                if (fits(value))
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

            // Reads cost processor time, which whatever is awaited needs: the longer it takes, the fewer of them.
            var interval = Math.Clamp(watch.ElapsedMilliseconds / 6, 30, 300);
            await Task.Delay(TimeSpan.FromMilliseconds(interval), TimeProvider.System);
        }
    }

    /// <summary>Waits until the condition holds; fails when the time is over.</summary>
    public static Task BeTrueAsync(Func<Task<bool>> condition, int seconds = Patience) =>
        ReadAsync(condition, holds => holds, seconds);

    /// <summary>Waits until a condition in memory holds; fails when the time is over.</summary>
    public static Task BeTrueAsync(Func<bool> condition) => BeTrueAsync(() => Task.FromResult(condition()));
}
