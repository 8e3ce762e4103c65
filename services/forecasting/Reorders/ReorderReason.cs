using System.Globalization;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Shops.Tables;

namespace Ecom.Forecasting.Reorders;

/// <summary>Builds the explanation of a reorder proposal.</summary>
internal static class ReorderReason
{
    // Beyond this, a date without a year would be mistaken for its next occurrence.
    private const int DaysWithoutYear = 300;

    // A date that ends with a full stop, such as the German "12.01.", also ends its sentence.
    public static string Describe(ReorderProposal proposal) =>
        (proposal.State == "no_longer_due" ? $"No longer due: {Withdrawn(proposal)}" : Due(proposal))
            .Replace("..", ".", StringComparison.Ordinal);

    /// <summary>Returns the highest stock at which an order is due and adds any units.</summary>
    public static int DueAt(double reorderPoint, double orderUpTo) =>
        (int)Math.Min(Math.Floor(reorderPoint), Math.Ceiling(orderUpTo) - 1);

    private static string Due(ReorderProposal proposal)
    {
        var expected = proposal.ExpectedDemand ?? Round(proposal.ReorderPoint - proposal.SafetyStock);
        var demand = expected > 0 ? Count(expected) : "less than one";
        var safety = Round(proposal.SafetyStock);
        var position = Position(proposal.Stock, proposal.UnderWay);
        var owed = proposal.BackOrders > 0 ? $", {Count(proposal.BackOrders)} owed to customers" : "";
        var returns = proposal.ExpectedReturns is { } back and > 0 ? $", {Count(back)} to come back as returns" : "";
        var reserve = safety > 0 ? $", and {Count(safety)} kept as safety stock" : "";
        var gap = proposal.BridgesUntil is { } day ? $" The delivery on {Day(day, proposal)} comes too late." : "";
        var orderDay = proposal.OrderOn is { } next && next > proposal.RevisedOn
            ? $" The supplier next takes orders on {Day(next, proposal)}."
            : "";
        var limit = proposal.SafetyStockLimited
            ? " The safety stock is limited in proportion to its sales; set its own service level to keep more."
            : "";
        var variant = proposal is { Needed: 1, BackOrders: 0, Stock: 0, UnderWay: 0, LastDay: null }
            && proposal.OrderUpTo < StockPath.MinUnits
            ? " One is ordered, so that customers find it again."
            : "";
        var late = proposal.Late switch
        {
            0 => "",
            1 => " 1 ordered unit is late.",
            var units => $" {Count(units)} ordered units are late.",
        };
        return $"{char.ToUpperInvariant(position[0])}{position[1..]}{owed}; "
            + $"{demand} expected to sell {Until(proposal)}{returns}{reserve}."
            + variant + RunsOut(proposal) + gap + Lasts(proposal) + orderDay + late + limit;
    }

    private static string RunsOut(ReorderProposal proposal) => proposal switch
    {
        { RunsOutOn: { } day, UnitsLost: { } lost and > 0 } =>
            $" Stock is short from {Day(day, proposal)}, and the {Count(lost)} that would sell before an order "
                + $"can arrive {(lost == 1 ? "is" : "are")} not ordered.",
        { RunsOutOn: { } day, OrderBy: { } last } when last <= day =>
            $" Stock is short from {Day(day, proposal)}; the last day to order "
                + $"{(last < proposal.RevisedOn ? "was" : "is")} {Day(last, proposal)}.",
        _ => "",
    };

    private static string Until(ReorderProposal proposal) => proposal switch
    {
        { LastDay: { } last } => $"until {Day(last, proposal)}, the last day of sale",
        { DaysToLast: null } => "until the next delivery",
        { DaysToLast: 1 } => "in the day until the next delivery",
        { DaysToLast: var days } => $"in the {days} days until the next delivery",
    };

    private static string Lasts(ReorderProposal proposal)
    {
        if (proposal is not { LastDay: null, LastsUntil: { } last })
        {
            return MinimumNote(proposal) is { } alone ? $" {alone}." : "";
        }

        return (proposal.BridgesUntil <= last ? " With it, " : " ")
            + $"{Count(proposal.Quantity)} more {(proposal.Quantity == 1 ? "lasts" : "last")} until "
            + Day(last, proposal) + (MinimumNote(proposal) is { } note ? $"; {note}." : ".");
    }

    // A supplier's minimum or pack size can far exceed the units needed.
    private static string? MinimumNote(ReorderProposal proposal) => proposal.Needed < proposal.Quantity
        ? $"{Count(proposal.Needed.Value)} would do, but the supplier sells no fewer"
        : null;

    /// <summary>Returns why a proposal is no longer due, as the end of a sentence.</summary>
    public static string Withdrawn(ReorderProposal proposal) => proposal switch
    {
        { WithdrawnBecause: "not_restocked" } => "it was marked as not restocked.",
        { WithdrawnOnSale: null } => "stock or forecast has changed.",
        { WithdrawnOnSale: false } => "it is no longer sold.",
        { WithdrawnStock: null } => "the stock is no longer known.",
        { WithdrawnBecause: "can_wait" } => $"an order can wait for over {ProductStock.MaxDaysEarly} days.",
        { WithdrawnDueAt: null } => "it is no longer expected to sell.",
        { WithdrawnDueAt: < 0 } => "the coming weeks need no new stock.",
        { WithdrawnStock: { } stock, WithdrawnUnderWay: var onOrder, WithdrawnDueAt: { } dueAt }
            when (long)stock + (onOrder ?? 0) <= dueAt =>
            "an order would come too late, one was already placed, or it is in a markdown.",
        { WithdrawnStock: { } stock, WithdrawnUnderWay: var onOrder, WithdrawnDueAt: { } dueAt } =>
            $"{Position(stock, onOrder ?? 0, proposal)}; an order is due when "
                + $"{Count(dueAt)} {(dueAt == 1 ? "is" : "are")} left{Before(dueAt, DueAt(proposal))}.",
    };

    private static string Position(int stock, int onOrder, ReorderProposal? before = null)
    {
        var inStock = $"{Count(stock)} in stock{Before(stock, before?.Stock)}";
        return onOrder == 0 && before is not { UnderWay: > 0 }
            ? inStock
            : $"{inStock} and {Count(onOrder)} on order{Before(onOrder, before?.UnderWay)}";
    }

    private static string Before(int now, int? before) =>
        before is { } then && then != now ? $" ({Count(then)} before)" : "";

    private static int DueAt(ReorderProposal proposal) => DueAt(proposal.ReorderPoint, proposal.OrderUpTo);

    private static int Round(double units) => (int)Math.Round(units, MidpointRounding.AwayFromZero);

    private static string Count(int units) => units == 0 ? "none" : Locale.Current.Number(units);

    private static string Day(DateOnly day, ReorderProposal proposal)
    {
        var isFar = day > DateOnly.FromDateTime(proposal.ProposedAt.Date).AddDays(DaysWithoutYear);
        var pattern = isFar ? Locale.Current.DayPattern : Locale.Current.DayAndMonthPattern;
        var withFullMonth = pattern.Replace("MMM", "MMMM", StringComparison.Ordinal);
        return day.ToString(withFullMonth, CultureInfo.InvariantCulture);
    }
}
