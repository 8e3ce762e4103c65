namespace Ecom.Messaging;

/// <summary>The size of the relay's batches. It shrinks after a timeout, and grows back while they are quick.</summary>
internal sealed class BatchLimit
{
    public const int MaxRows = 256;
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    private volatile int _rows = MaxRows;

    public int Rows => _rows;

    /// <summary>Notes that the broker did not confirm a batch in time.</summary>
    public void Shrink(int rows) => _rows = Math.Max(1, Math.Min(_rows, rows / 4));

    /// <summary>Notes how long the broker took to confirm a batch.</summary>
    public void Grow(TimeSpan duration)
    {
        if (duration < Timeout / 4)
        {
            _rows = Math.Min(MaxRows, _rows * 2);
        }
    }
}
