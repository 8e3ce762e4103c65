namespace Ecom.ServiceDefaults.Telemetry;

/// <summary>
/// A thread-safe rate limiter that allows a number of operations per second, which may all come in one burst.
/// </summary>
internal sealed class Allowance(int eachSecond, TimeProvider clock)
{
    private long _paidUntil;

    // Each operation reserves its share of a second, and reservations reach at most one second ahead.
    public bool TryTake()
    {
        var now = clock.GetTimestamp();
        while (true)
        {
            var paid = Volatile.Read(ref _paidUntil);
            var next = Math.Max(paid, now) + (clock.TimestampFrequency / eachSecond);
            if (next - now > clock.TimestampFrequency)
            {
                return false;
            }

            if (Interlocked.CompareExchange(ref _paidUntil, next, paid) == paid)
            {
                return true;
            }
        }
    }
}
