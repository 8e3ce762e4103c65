namespace Ecom.Recommendation.Lists;

/// <summary>
/// Throttles a full list rebuild with short batches and pauses, so that it does not slow down requests.
/// </summary>
/// <param name="cores">The number of processor cores.</param>
internal sealed class ListThrottle(int cores)
{
    /// <summary>
    /// The minimum batch size. It is used for the first batch, when the cost of a list is still unknown.
    /// </summary>
    public const int MinBatchSize = 16;

    private const int MaxBatchSize = 500;

    // While requests are being served, the rebuild uses at most a sixth of the machine.
    private const double Share = 1.0 / 6;

    // A batch occupies one of the few threads that also serve requests.
    private static readonly TimeSpan _batchDuration = TimeSpan.FromMilliseconds(100);

    // A very slow batch was waiting rather than working, so the pause is capped.
    private static readonly TimeSpan _maxPause = TimeSpan.FromSeconds(1);

    private volatile bool _hasServed;

    /// <summary>Returns the size of the next batch, based on the size and duration of the last one.</summary>
    public static int NextBatchSize(int visitors, TimeSpan elapsed) =>
        (int)Math.Clamp(visitors * (_batchDuration / elapsed), MinBatchSize, MaxBatchSize);

    /// <summary>Records that a request was served.</summary>
    public void RecordRequest() => _hasServed = true;

    /// <summary>Starts a batch. Only requests served from now on cause a pause.</summary>
    public void Begin() => _hasServed = false;

    /// <summary>Returns how long to pause after a batch.</summary>
    public TimeSpan PauseAfter(TimeSpan elapsed)
    {
        var pause = _hasServed ? elapsed * Math.Max(0, (1 / (Share * cores)) - 1) : TimeSpan.Zero;
        return pause < _maxPause ? pause : _maxPause;
    }
}
