namespace Ecom.Hosting.Telemetry;

/// <summary>
/// A thread-safe rate limiter that allows a number of operations per period, which may all come in one burst.
/// </summary>
/// <remarks>TokenBucketRateLimiter takes no clock, so the tests of limits per second would depend on speed.</remarks>
internal sealed class RateBudget(int count, TimeProvider clock, int periodSeconds = 1)
{
    private readonly long _period = clock.TimestampFrequency * periodSeconds;
    private long _reservedUntil;

    // Each operation reserves its share of the period, and reservations reach at most one period ahead.
    public bool TryTake()
    {
        var now = clock.GetTimestamp();
        while (true)
        {
            var reserved = Volatile.Read(ref _reservedUntil);
            var next = Math.Max(reserved, now) + (_period / count);
            if (next - now > _period)
            {
                return false;
            }

            if (Interlocked.CompareExchange(ref _reservedUntil, next, reserved) == reserved)
            {
                return true;
            }
        }
    }
}
