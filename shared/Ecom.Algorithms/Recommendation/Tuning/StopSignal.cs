namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>
/// Lets the caller stop a search early and records that it did. This is the only way that time affects a search.
/// </summary>
internal sealed class StopSignal(Func<bool>? shouldStop)
{
    /// <summary>Whether the search was stopped.</summary>
    public bool WasTriggered { get; private set; }

    /// <summary>Whether the search should stop now.</summary>
    public bool ShouldStop => WasTriggered = WasTriggered || shouldStop?.Invoke() is true;
}
