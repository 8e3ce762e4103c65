namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>Finds the price that was offered to everybody in the prices that single customers paid.</summary>
/// <remarks>
/// The offered price is the hidden state of a Markov chain, which the Viterbi algorithm decodes. Coupons, quantity
/// discounts and tax rates change it by fixed ratios, and come and go from one order to the next. The more often
/// consecutive orders differ by a ratio, the less that ratio counts as evidence of a change. Quantities play no part,
/// so the result cannot follow the demand that it is meant to explain.
/// </remarks>
public static class PricePath
{
    // Costs are negative log-likelihoods. A temporary price needs at least three orders, and a lasting one two.
    private const double ChangeCost = 3.5;
    private const double MaxCost = 2.5;
    private const double MinCost = 0.02;

    private const double MaxAtOldPrice = 0.1;
    private const int MaxOrdersPerDay = 4;
    private const int MaxStates = 64;
    private const int MaxDistance = 300;

    /// <summary>Converts a price ratio to a level: its logarithm, in steps of one percent.</summary>
    public static int GetLevel(double ratio) => (int)Math.Round(100 * Math.Log(ratio));

    /// <summary>Whether two levels differ only by rounding.</summary>
    public static bool IsNear(int level, int other) => Math.Abs(level - other) <= 1;

    /// <summary>Divides the time into runs with one price. A change lies midway between two orders.</summary>
    /// <param name="orders">The day number and price level of each order, oldest first.</param>
    public static IReadOnlyList<PriceRun> Find((int Day, int Level)[] orders)
    {
        int[] states =
        [
            .. orders.CountBy(order => order.Level).OrderByDescending(level => level.Value).Take(MaxStates)
                .Select(level => level.Key),
        ];
        int[] starts =
        [
            .. Enumerable.Range(0, orders.Length).Where(at => at == 0 || orders[at].Day != orders[at - 1].Day),
            orders.Length,
        ];
        var path = states.Length > 1 ? Decode(orders, starts, states) : new int[starts.Length - 1];
        int[] levels = [.. path.Select(state => states[state])];
        var runs = ToRuns(orders, starts, levels);
        foreach (var (at, run) in runs.Index())
        {
            // A price has not been lowered while many customers still pay it.
            var inner = orders.Skip(run.Start).Take(run.Orders)
                .Where(order => order.Day > run.FirstDay && order.Day < run.LastDay);
            var higher = runs.Take(Math.Max(0, at - 1)..(at + 2)).FirstOrDefault(other => other.Level > run.Level + 1
                && inner.Count(order => order.Level == other.Level) > 1 + (MaxAtOldPrice * run.Orders));
            var days = Array.BinarySearch(starts, run.Start)..Array.BinarySearch(starts, run.Start + run.Orders);
            levels.AsSpan(days).Fill((higher ?? run).Level);
        }

        return ToRuns(orders, starts, levels);
    }

    private static List<PriceRun> ToRuns((int Day, int Level)[] orders, int[] starts, int[] path)
    {
        var runs = new List<PriceRun>();
        for (var (first, day) = (0, 1); day <= path.Length; day++)
        {
            if (day == path.Length || path[day] != path[first])
            {
                var (start, end, level) = (starts[first], starts[day], path[first]);
                var matches = orders.Take(start..end).Count(order => IsNear(order.Level, level));
                runs.Add(new PriceRun(GetFirstDay(start), GetFirstDay(end) - 1, level, start, end - start, matches));
                first = day;
            }
        }

        return runs;

        int GetFirstDay(int at) => at == 0 ? orders[0].Day
            : at == orders.Length ? orders[^1].Day + 1
            : (orders[at - 1].Day + orders[at].Day + 1) / 2;
    }

    private static int[] Decode((int Day, int Level)[] orders, int[] starts, int[] states)
    {
        var (costs, totals) = (GetCosts(orders), new double[states.Length]);
        var days = new (int BestBefore, ulong Changed)[starts.Length - 1];
        var best = 0;
        for (var day = 0; day < days.Length; day++)
        {
            var weight = Math.Min(1, (double)MaxOrdersPerDay / (starts[day + 1] - starts[day]));
            var change = totals[best] + ChangeCost;
            (days[day].BestBefore, best) = (best, 0);
            for (var state = 0; state < states.Length; state++)
            {
                if (change < totals[state])
                {
                    totals[state] = change;
                    days[day].Changed |= 1UL << state;
                }

                for (var at = starts[day]; at < starts[day + 1]; at++)
                {
                    totals[state] += weight * costs[GetDistance(orders[at].Level, states[state])];
                }

                best = totals[state] < totals[best] ? state : best;
            }
        }

        var path = new int[days.Length];
        for (var day = days.Length - 1; day >= 0; day--)
        {
            path[day] = best;
            best = (days[day].Changed & (1UL << best)) == 0 ? best : days[day].BestBefore;
        }

        return path;
    }

    // Returns the cost of an order by its distance from the offered price.
    private static double[] GetCosts((int Day, int Level)[] orders)
    {
        var steps = new double[MaxDistance + 2];
        for (var at = 1; at < orders.Length; at++)
        {
            steps[GetDistance(orders[at].Level, orders[at - 1].Level)]++;
        }

        var costs = new double[MaxDistance + 1];
        costs[1] = MinCost;
        for (var distance = 2; distance <= MaxDistance; distance++)
        {
            var seen = steps[distance - 1] + steps[distance] + steps[distance + 1];
            costs[distance] = Math.Clamp(Math.Log((steps[0] + 1) / seen), MinCost, MaxCost);
        }

        return costs;
    }

    private static int GetDistance(int level, int other) => Math.Min(MaxDistance, Math.Abs(level - other));
}

/// <summary>Days with the same offered price.</summary>
/// <param name="FirstDay">The number of the first day.</param>
/// <param name="LastDay">The number of the last day.</param>
/// <param name="Level">The level of the price.</param>
/// <param name="Start">The index of the first order.</param>
/// <param name="Orders">The number of orders.</param>
/// <param name="Matches">The number of orders at that price.</param>
public sealed record PriceRun(int FirstDay, int LastDay, int Level, int Start, int Orders, int Matches);
