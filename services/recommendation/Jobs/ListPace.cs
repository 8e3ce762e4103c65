namespace Ecom.Recommendation.Jobs;

/// <summary>Keeps the making of all lists out of the way of answers: short batches, and pauses between them.</summary>
/// <param name="cores">Cores of the machine.</param>
internal sealed class ListPace(int cores)
{
    /// <summary>Visitors of the first batch, when the cost of a list is not known yet.</summary>
    public const int Fewest = 16;

    private const int Most = 500;

    // While answers are wanted, lists take a sixth of the machine at most.
    private const double Share = 1.0 / 6;

    // A batch holds one of the few threads that also answer.
    private static readonly TimeSpan _batch = TimeSpan.FromMilliseconds(100);

    // A batch that took very long has waited for something, not worked.
    private static readonly TimeSpan _longestPause = TimeSpan.FromSeconds(1);

    private volatile bool _hasAnswered;

    /// <summary>How many visitors the next batch has, given the last one.</summary>
    public static int SizeAfter(int visitors, TimeSpan worked) =>
        (int)Math.Clamp(visitors * (_batch / worked), Fewest, Most);

    /// <summary>Notes that a visitor was answered.</summary>
    public void NoteAnswer() => _hasAnswered = true;

    /// <summary>Begins a batch: only answers from now on make it pause.</summary>
    public void Begin() => _hasAnswered = false;

    /// <summary>How long to pause after a batch.</summary>
    public TimeSpan PauseAfter(TimeSpan worked)
    {
        var pause = _hasAnswered ? worked * Math.Max(0, (1 / (Share * cores)) - 1) : TimeSpan.Zero;
        return pause < _longestPause ? pause : _longestPause;
    }
}
