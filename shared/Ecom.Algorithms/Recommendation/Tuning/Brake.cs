namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>
/// Lets the caller stop a search early and records that it did. This is the only way that time affects a search.
/// </summary>
internal sealed class Brake(Func<bool>? isPulled)
{
    /// <summary>Whether the search was stopped.</summary>
    public bool WasUsed { get; private set; }

    /// <summary>Whether the search should stop now.</summary>
    public bool Holds => WasUsed = WasUsed || isPulled?.Invoke() is true;
}
