using System.Runtime.InteropServices;
using Ecom.Algorithms.Evaluation;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Replay;

/// <summary>Counts the visitors of each product and day as the service does, while a replay moves on in time.</summary>
internal sealed class ReplayDemand(ReplayShop shop)
{
    private readonly int _days = Math.Max(ListSettings.PopularDays, Demand.TrendDays);
    private readonly Dictionary<(int Item, int Day), (int Orders, int Carts, int Views)> _counts = [];
    private readonly HashSet<(int Visitor, int Item, Interest Kind)> _inWeek = [];
    private int _next;
    private int _today;

    /// <summary>Returns the lists that the events before a time give. Times must not decrease.</summary>
    public SharedLists Read(DateTimeOffset before)
    {
        for (; _next < shop.Events.Count && shop.Events[_next].At < before; _next++)
        {
            Add(shop.Events[_next]);
        }

        var groups = (
            from one in _counts
            let age = _today - one.Key.Day
            where age < _days
            group (Age: age, one.Value.Orders, one.Value.Carts, one.Value.Views) by one.Key.Item into days
            let week = days.Where(day => day.Age < Demand.WeekDays)
            select new GroupDemand
            {
                ProductId = shop.ProductIds[days.Key],
                Ages = [.. days.Select(day => day.Age)],
                Weights =
                [
                    .. days.Select(day =>
                        (Demand.OrderWeight * day.Orders) + (Demand.CartWeight * day.Carts) + day.Views),
                ],
                WeekVisitors = Math.Max(
                    week.Sum(day => day.Views), Math.Max(week.Sum(day => day.Carts), week.Sum(day => day.Orders))),
            }).ToArray();

        double[] recency = [.. Enumerable.Range(0, _days).Select(age => 1.0 / (1 + age))];
        double[] flat = [.. Enumerable.Repeat(1.0, ListSettings.PopularDays)];
        var demand = new Demand(
        [
            .. groups.OrderByDescending(one => one.Sum(recency)).Take(Demand.MaxGroups)
                .OrderBy(one => one.ProductId, StringComparer.Ordinal),
        ]);
        var length = 2 * shop.Settings.ListLength;
        return new SharedLists(
            demand.GetPopular(ListSettings.PopularDays, length),
            demand.GetTrending(length),
            Demand.TakeBest(groups.Select(one => new ListItem(one.ProductId, one.Sum(flat))), groups.Length));
    }

    private void Add(TimedInteraction one)
    {
        var day = VisitorActivity.ToDay(one.At);
        if (VisitorActivity.ToWeek(day) != VisitorActivity.ToWeek(_today))
        {
            _inWeek.Clear();
            foreach (var old in _counts.Keys.Where(key => key.Day <= day - _days))
            {
                _counts.Remove(old);
            }
        }

        // A view counts only as the first event of its week, and an addition to the cart not after an order.
        var interest = shop.GetInterest(one);
        var isFirstEvent = _inWeek.Add((one.User, one.Item, Interest.Seen));
        var isFirstCart = interest is Interest.Carted or Interest.Bought
            && _inWeek.Add((one.User, one.Item, Interest.Carted));
        ref var count = ref CollectionsMarshal.GetValueRefOrAddDefault(_counts, (one.Item, day), out _);
        count.Orders += interest == Interest.Bought && _inWeek.Add((one.User, one.Item, interest)) ? 1 : 0;
        count.Carts += interest == Interest.Carted && isFirstCart ? 1 : 0;
        count.Views += interest is not (Interest.Carted or Interest.Bought) && isFirstEvent && one.Weight > 0 ? 1 : 0;
        _today = day;
    }
}

/// <summary>The lists that all visitors share at one time, and all groups by their demand.</summary>
internal sealed record SharedLists(ListItem[] Popular, ListItem[] Trending, ListItem[] Ranked);
