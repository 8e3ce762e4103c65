namespace Ecom.Hosting.Telemetry;

/// <summary>
/// A thread-safe rate limiter that allows a number of operations per second, which may all come in one burst.
/// </summary>
internal sealed class RateBudget(int perSecond, TimeProvider clock)
{
    private long _reservedUntil;

    // Each operation reserves its share of a second, and reservations reach at most one second ahead.
    public bool TryTake()
    {
        var now = clock.GetTimestamp();
        while (true)
        {
            var reserved = Volatile.Read(ref _reservedUntil);
            var next = Math.Max(reserved, now) + (clock.TimestampFrequency / perSecond);
            if (next - now > clock.TimestampFrequency)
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
