using Ecom.Algorithms.Evaluation;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Replay;

/// <summary>A request that a storefront would have made, with what the visitor then did.</summary>
/// <param name="Placement">The requested placement.</param>
/// <param name="Task">See <see cref="Api.Training.ReplayRow.Task"/>.</param>
/// <param name="Step">The moment of the request.</param>
/// <param name="History">The visitor's events that the service knows.</param>
/// <param name="Anchors">The product on the page, or those in the cart.</param>
/// <param name="Targets">The products that count as a hit.</param>
internal sealed record ReplayCase(
    Placement Placement, string Task, ReplayStep Step, TimedInteraction[] History, int[] Anchors, int[] Targets)
{
    private const int MaxCart = 5;

    public static TimeSpan VisitTimeout { get; } = TimeSpan.FromMinutes(30);

    public bool IsOrder => Task.EndsWith("order", StringComparison.Ordinal);

    /// <summary>Returns the place of a list's first hit from 1, or 0 if there is none.</summary>
    public int GetRank(int[] list) => list.AsSpan().IndexOfAny(Targets) + 1;

    /// <summary>Returns the requests before a view, for the placements that suit it.</summary>
    public static IEnumerable<ReplayCase> FromView(ReplayStep step, Placement[] placements)
    {
        var targets = GetItems(step.Events);
        var hasPage = step.Before is [.., var last] && step.At - last.At <= VisitTimeout;

        // A page requests its list while its own view is still on the way.
        var beforePage = hasPage ? step.Before[..^1] : [];
        foreach (var placement in placements)
        {
            if (!placement.HasSeeds)
            {
                int[] wanted = placement.ExcludeSeen ? [.. targets.Except(GetItems(step.Before))] : targets;
                yield return new(
                    placement, step.Before is [] ? "first-view" : "next-view", step, step.Before, [], wanted);
            }
            else if (hasPage && placement.Chain[0] != ListSource.BoughtTogether && !IsCart(placement))
            {
                int[] page = [step.Before[^1].Item];
                yield return new(placement, "next-view", step, beforePage, page, [.. targets.Except(page)]);
            }
        }
    }

    /// <summary>Returns the requests before an order. Its own visit is left out, as it would give it away.</summary>
    public static IEnumerable<ReplayCase> FromOrder(
        ReplayStep step, Placement[] placements, ReplayShop shop, Random random)
    {
        var (known, visitStart) = (step.Before.Length, step.At);
        while (known > 0 && step.Before[known - 1] is var last && !shop.IsPurchase(last)
            && visitStart - last.At <= VisitTimeout)
        {
            (known, visitStart) = (known - 1, last.At);
        }

        var (history, lines) = (step.Before[..known], GetItems(step.Events));
        random.Shuffle(lines);
        return
            from placement in placements
            let given = !placement.HasSeeds ? 0 : IsCart(placement) ? Math.Clamp(lines.Length / 2, 1, MaxCart) : 1
            let task = given > 0 ? "rest-of-order" : history.Any(shop.IsPurchase) ? "next-order" : "first-order"
            select new ReplayCase(placement, task, step, history, lines[..given], lines[given..]);
    }

    private static bool IsCart(Placement placement) => placement.Name.Contains("cart", StringComparison.Ordinal);

    private static int[] GetItems(TimedInteraction[] events) => [.. events.Select(one => one.Item).Distinct()];
}
