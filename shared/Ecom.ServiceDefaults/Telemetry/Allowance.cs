namespace Ecom.ServiceDefaults.Telemetry;

/// <summary>Allows something so many times a second, which may come all at once. Thread-safe.</summary>
internal sealed class Allowance(int eachSecond, TimeProvider clock)
{
    private long _paidUntil;

    // Each pays its share of a second; nobody pays more than a second ahead.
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
