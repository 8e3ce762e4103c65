using Ecom.Algorithms.Evaluation;

namespace Ecom.Recommendation.Replay;

/// <summary>A held-back moment at which a visitor did something.</summary>
/// <param name="Before">All earlier events of the visitor, oldest first. A new visitor has none.</param>
/// <param name="Events">The simultaneous events to predict, such as the lines of an order.</param>
internal sealed record ReplayStep(TimedInteraction[] Before, TimedInteraction[] Events)
{
    // These keep a crawler or a wholesaler from deciding the result or the running time.
    private const int MaxPerVisitor = 5;
    private const int MaxEventsBefore = 5_000;

    public int Visitor => Events[0].User;

    public DateTimeOffset At => Events[0].At;

    /// <summary>Samples steps from the cut onwards, and returns them in time order.</summary>
    /// <param name="events">All events, in time order.</param>
    /// <param name="cut">The start of the held-back period.</param>
    /// <param name="max">The maximum number of steps.</param>
    /// <param name="seed">The seed of the sample.</param>
    /// <param name="isTarget">Selects the events to predict. The default is all but poor reviews.</param>
    public static ReplayStep[] Sample(
        IReadOnlyList<TimedInteraction> events,
        DateTimeOffset cut,
        int max,
        int seed,
        Func<TimedInteraction, bool>? isTarget = null)
    {
        var random = new Random(seed);
        var steps = events.Where(one => one.At >= cut && one.Weight > 0 && isTarget?.Invoke(one) is not false)
            .GroupBy(one => one.User)
            .SelectMany(visitor => visitor.GroupBy(one => one.At).OrderBy(_ => random.Next()).Take(MaxPerVisitor))
            .OrderBy(_ => random.Next()).Take(max).OrderBy(step => step.Key).ToArray();
        var sampled = steps.Select(step => step.First().User).ToHashSet();
        var histories = events.Where(one => sampled.Contains(one.User)).ToLookup(one => one.User);
        return Array.ConvertAll(steps, step => new ReplayStep(
            [.. histories[step.First().User].TakeWhile(one => one.At < step.Key).TakeLast(MaxEventsBefore)],
            [.. step]));
    }
}
