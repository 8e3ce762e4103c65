using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Analytics.Value;

/// <summary>Turns the other services' figures into columns. A null argument is an unavailable service.</summary>
internal sealed class ValueColumns(Shop shop, DateOnly from, DateOnly to)
{
    public ValueColumn GetMeasured(Uplift[]? experiments, Uplift[]? audiences)
    {
        var groups = Array.FindAll(experiments ?? [], one => one is { IsControlGroup: true, Amount: not null });
        var items = (experiments ?? []).Concat(audiences ?? []).Select(one => IsCovered(one, groups)
            ? ToItem(one) with
            {
                IsInTotal = false,
                Note = "It is not added to the total, because the control group ran at the same time.",
            }
            : ToItem(one));
        var column = new ValueColumn
        {
            Method = "Extra sales compared with randomly chosen control groups.",
            Items = [.. items.OrderBy(one => one.Amount is null)],
        };
        if (experiments is null || audiences is null)
        {
            return Without(experiments is null ? "recommendation" : "profiling", column);
        }

        column = column.WithMeasuredTotal();
        return column.Amount is not null ? column : column with
        {
            Note = column.Items.Count == 0
                ? "No experiment, audience or campaign had a control group in this period."
                : "No control group can be compared for this period.",
        };
    }

    public ValueColumn GetCredited(CreditedSales? sales)
    {
        var column = new ValueColumn
        {
            Method = "Sales of recommended products after a click. Some would have happened anyway.",
        };
        if (sales is null)
        {
            return Without("recommendation", column);
        }

        var isTracked = sales.Placements.Any(placement => placement.Clicks + placement.Orders > 0);
        var keptFrom = shop.GetDay(sales.KeptFrom);
        var window = $"{sales.WindowDays:0.###} {(sales.WindowDays == 1 ? "day" : "days")}";
        return column with
        {
            Amount = isTracked ? sales.Placements.Sum(placement => placement.NetSales) : null,
            Note = keptFrom >= from ? $"Recommendations up to {keptFrom:d MMM yyyy} are no longer stored."
                : isTracked ? null
                : "No click on a recommendation was recorded in this period.",
            Items = [.. sales.Placements.Where(_ => isTracked).Select(placement => new ValueItem
            {
                Kind = "placement",
                Id = placement.Placement,
                Name = placement.Placement,
                Amount = placement.NetSales,
                Method = $"{Count(placement.Clicks, "click")} led to {Count(placement.Orders, "order line")} within "
                    + $"{window}, before refunds.",
            })],
        };
    }

    public static ValueColumn GetEstimated(StoppedPurchases? stopped)
    {
        var column = new ValueColumn { Method = "Fraud that was stopped, less good orders that were refused." };
        if (stopped is not { Screened: true })
        {
            return stopped is null
                ? Without("fraud", column)
                : column with { Note = "No live payment was screened in this period." };
        }

        if (stopped.Undecided > 0)
        {
            column = column with
            {
                Note = $"This leaves out {Count(stopped.Undecided, "held or blocked purchase")} without a verdict.",
            };
        }

        return stopped is { Fraud: 0, Genuine: 0, Undecided: > 0 } ? column : column with
        {
            Amount = stopped.FraudAmount - stopped.GenuineAmount,
            Items =
            [
                new ValueItem
                {
                    Kind = "fraud_stopped",
                    Name = "Fraud stopped",
                    Amount = stopped.FraudAmount,
                    Method = $"{Count(stopped.Fraud, "held or blocked purchase")} turned out to be fraud, "
                        + "counting a buyer's sitting once.",
                },
                new ValueItem
                {
                    Kind = "good_orders_refused",
                    Name = "Good orders refused",
                    Amount = -stopped.GenuineAmount,
                    Method = $"{Count(stopped.Genuine, "blocked purchase")} turned out to be genuine and stayed "
                        + "unpaid, counting a buyer's sitting once.",
                },
            ],
        };
    }

    public static ValueColumn GetLostSales(LostSales? lost)
    {
        var column = new ValueColumn
        {
            Method = "The days without stock, times today's forecast of daily demand, times the net price.",
        };
        if (lost is null)
        {
            return Without("forecasting", column);
        }

        var items = lost.Largest.Select(product => new ValueItem
        {
            Kind = "product",
            Id = product.ProductId,
            Name = product.Name,
            Amount = product.Amount,
            Method = $"About {Number(product.Units, 2)} units would have sold in " + (product.Days * 24) switch
            {
                < 1 => "less than an hour",
                < 24 and var hours => $"{Number(hours, 1)} hours",
                _ => $"{Number(product.Days, 1)} days",
            } + " without stock.",
        }).ToList();
        if (lost.Products > items.Count)
        {
            items.Add(new ValueItem
            {
                Kind = "other_products",
                Name = Count(lost.Products - items.Count, "other product"),
                Amount = lost.Amount - items.Sum(item => item.Amount),
                Method = "The smaller losses are estimated in the same way.",
            });
        }

        return column with
        {
            Amount = lost.Amount,
            Items = items,
            Note = lost.NotEstimated > 0
                ? $"This leaves out {Count(lost.NotEstimated, "sold-out product")} without a forecast or price."
                : lost.Amount is null ? "The shop does not report its stock." : null,
        };
    }

    private static ValueColumn Without(string service, ValueColumn column) =>
        column with { IsAvailable = false, Note = $"The {service} service is unavailable." };

    private static string Number(double value, int digits = 0) => Locale.Current.Number(value, digits);

    private static string Count(long count, string noun) => $"{Number(count)} {noun}{(count == 1 ? "" : "s")}";

    // An experiment's visitors are among those that the control group is compared with, so its gain would count twice.
    private static bool IsCovered(Uplift uplift, Uplift[] groups) =>
        uplift is { IsControlGroup: false, ControlArm: not null, Amount: not null }
        && groups.Any(group => !(group.StoppedAt <= uplift.StartedAt || uplift.StoppedAt <= group.StartedAt));

    private ValueItem ToItem(Uplift uplift) => new()
    {
        Kind = uplift.IsControlGroup ? "control_group"
            : uplift.IsCampaign ? "campaign"
            : uplift.ControlArm is null ? "audience" : "experiment",
        IsInTotal = uplift.IsInTotal,
        Id = uplift.Id ?? uplift.Name,
        Name = uplift.IsControlGroup ? "All recommendations" : uplift.Name,
        From = shop.GetDay(uplift.StartedAt) is var first && (first > from || uplift.IsCampaign) ? first : from,
        To = uplift.StoppedAt is { } end && shop.GetDay(end) is var last && last < to ? last : to,
        Amount = uplift.Amount,
        Low = uplift.Low,
        High = uplift.High,
        Note = uplift.Note,
        Method = uplift.ControlArm is null
            ? $"The orders of {Count(uplift.Treated, "member")} in these days, after refunds, are compared per "
                + $"customer with those of {Number(uplift.Control)} in the control group."
            : uplift.IsControlGroup
            ? $"All orders of {Count(uplift.Treated, "visitor")} in these days, before refunds, are compared per "
                + $"visitor with those of {Number(uplift.Control)} who were shown {uplift.ControlArm} instead."
            : $"All orders of {Count(uplift.Treated, "visitor")} who joined a variant in these days, before refunds, "
                + $"are compared per visitor with those of {Number(uplift.Control)} in “{uplift.ControlArm}”.",
    };
}
