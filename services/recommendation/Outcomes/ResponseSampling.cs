using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Outcomes;

/// <summary>
/// Selects the responses that are stored with all their candidates. Only the first few of each second are, to limit the
/// cost.
/// </summary>
internal sealed class ResponseSampling(IOptions<RecommendationOptions> options, TimeProvider clock)
{
    private readonly int _perSecond = options.Value.SamplesPerSecond;
    private long _second;
    private int _remaining;

    public bool TryTake()
    {
        var second = clock.GetTimestamp() / clock.TimestampFrequency;
        if (Interlocked.Exchange(ref _second, second) != second)
        {
            Volatile.Write(ref _remaining, _perSecond);
        }

        return Interlocked.Decrement(ref _remaining) >= 0;
    }
}
