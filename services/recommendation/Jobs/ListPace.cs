namespace Ecom.Recommendation.Jobs;

/// <summary>
/// Throttles a full list rebuild with short batches and pauses, so that it does not slow down requests.
/// </summary>
/// <param name="cores">The number of processor cores.</param>
internal sealed class ListPace(int cores)
{
    /// <summary>
    /// The minimum batch size. It is used for the first batch, when the cost of a list is still unknown.
    /// </summary>
    public const int Fewest = 16;

    private const int Most = 500;

    // While requests are being served, the rebuild uses at most a sixth of the machine.
    private const double Share = 1.0 / 6;

    // A batch occupies one of the few threads that also serve requests.
    private static readonly TimeSpan _batch = TimeSpan.FromMilliseconds(100);

    // A very slow batch was waiting rather than working, so the pause is capped.
    private static readonly TimeSpan _longestPause = TimeSpan.FromSeconds(1);

    private volatile bool _hasAnswered;

    /// <summary>Returns the size of the next batch, based on the size and duration of the last one.</summary>
    public static int SizeAfter(int visitors, TimeSpan worked) =>
        (int)Math.Clamp(visitors * (_batch / worked), Fewest, Most);

    /// <summary>Records that a request was served.</summary>
    public void NoteAnswer() => _hasAnswered = true;

    /// <summary>Starts a batch. Only requests served from now on cause a pause.</summary>
    public void Begin() => _hasAnswered = false;

    /// <summary>Returns how long to pause after a batch.</summary>
    public TimeSpan PauseAfter(TimeSpan worked)
    {
        var pause = _hasAnswered ? worked * Math.Max(0, (1 / (Share * cores)) - 1) : TimeSpan.Zero;
        return pause < _longestPause ? pause : _longestPause;
    }
}
