namespace Ecom.Fraud.Alerts;

/// <summary>Limits the number of open event streams, because each one holds a connection.</summary>
internal sealed class StreamSlots
{
    private int _taken;

    /// <summary>Whether any stream is open.</summary>
    public bool IsAnyTaken => Volatile.Read(ref _taken) > 0;

    /// <summary>Acquires a slot unless the limit has been reached.</summary>
    public bool TryAcquire(int limit)
    {
        if (Interlocked.Increment(ref _taken) <= limit)
        {
            return true;
        }

        Release();
        return false;
    }

    public void Release() => Interlocked.Decrement(ref _taken);
}
