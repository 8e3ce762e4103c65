using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Returns;
using Ecom.Forecasting.Suppliers;

namespace Ecom.Forecasting.Reorders;

/// <summary>A product with everything that its stock projection needs. Amounts are in minor units.</summary>
internal sealed record ProductStock
{
    /// <summary>The days for which proposals and stock health look ahead.</summary>
    public const int YearDays = 365;

    public const int SameWeekdayLastYear = 364;

    /// <summary>No order is proposed more days than this before its last day, unless the terms ask for it.</summary>
    public const int MaxDaysEarly = 60;

    /// <summary>A variant that sold in this many days, including today, is replaced when it is sold out.</summary>
    public const int RecentDays = 56;

    public required string ProductId { get; init; }

    /// <summary>The list price divided by the net price.</summary>
    public decimal TaxFactor { get; init; } = 1;

    /// <summary>The share of the price that customers pay after the usual discounts.</summary>
    public double PaidShare { get; init; } = 1;

    /// <summary>The rough worth of the shop's currency.</summary>
    public long MinorUnitsPerEuro { get; init; } = 100;

    /// <summary>The cost that margins use: the catalogue's, or else the supplier's.</summary>
    public long? Cost { get; init; }

    /// <summary>The name, or null if the product is not in the catalogue.</summary>
    public string? Name { get; init; }

    public string? Category { get; init; }

    /// <summary>The expected selling price, or else the list price or the last price paid.</summary>
    public long? Price { get; init; }

    /// <summary>The cost from the supply terms, or else from the catalogue.</summary>
    public long? UnitCost { get; init; }

    /// <summary>The units on hand, or null if they are unknown.</summary>
    public int? Stock { get; init; }

    public int BackOrders { get; init; }

    /// <summary>Whether customers can order it while it is out of stock.</summary>
    public bool AllowsBackOrders { get; init; }

    /// <summary>Whether the product is or will be on sale, and is not a bundle.</summary>
    public bool IsStocked { get; init; }

    /// <summary>False if a person has decided not to buy it again.</summary>
    public bool IsRestocked { get; init; } = true;

    /// <summary>Whether its one-time purchase was made.</summary>
    public bool IsBought { get; init; }

    /// <summary>Whether it is in a markdown that has not been cancelled.</summary>
    public bool IsCleared { get; init; }

    /// <summary>Whether it is a sold-out variant that has sold in the <see cref="RecentDays"/>.</summary>
    public bool IsSellingVariant { get; init; }

    public DateOnly? SoldFrom { get; init; }

    public DateOnly? SoldUntil { get; init; }

    /// <summary>Day 0 of the projection.</summary>
    public DateOnly Today { get; init; }

    /// <summary>The forecast, which starts after its own origin; null if there is none.</summary>
    public ProductOutlook? Outlook { get; init; }

    /// <summary>The effective supply terms, or null if none were entered.</summary>
    public ProductSupply? Supply { get; init; }

    /// <summary>What comes back from customers, or null if nothing does.</summary>
    public ReturnEstimate? Returns { get; init; }

    /// <summary>The supplier's calendar from today.</summary>
    public OrderCalendar Calendar { get; init; } = OrderCalendar.Always;

    /// <summary>The open orders that count, the earliest first.</summary>
    public IReadOnlyList<OpenDelivery> Deliveries { get; init; } = [];

    /// <summary>The projection from today. Unknown stock and demand count as 0.</summary>
    public StockProjection Projection { get; private init; } = null!;

    public int OnOrder => int.CreateSaturating(Deliveries.Sum(delivery => (long)delivery.Units));

    public int LateUnits => int.CreateSaturating(Deliveries.Sum(delivery => delivery.Late ? delivery.Units : 0L));

    public DateOnly? ToDate(int? day) => day is { } known ? Today.AddDays(known) : null;

    /// <summary>Returns the product with the projection that follows from its other properties.</summary>
    public ProductStock WithProjection(ForecastingOptions options, int? leadTimeDays = null)
    {
        var terms = new OrderTerms(options, Supply, null) { EconomicDays = Outlook?.EconomicDays };
        var policy = terms.GetPolicy(Today.AddDays(-1), leadTimeDays);
        var lastArrival = Calendar.GetArrival(DemandOutlook.YearDays, policy.LeadTime);
        var days = lastArrival + policy.LeadTime + policy.ReviewPeriod + policy.CoverPeriods + MaxDaysEarly;
        return this with
        {
            Projection = new StockProjection(GetDemand(days), policy)
            {
                Stock = Stock ?? 0,
                BackOrders = BackOrders,
                AllowsBackOrders = AllowsBackOrders,
                Deliveries = [.. Deliveries.Select(one => new StockDelivery(one.GetDay(Today), one.Units))],
                Returns = Returns?.GetOutlook(Today) ?? ReturnOutlook.None,
                Calendar = Calendar,
                PackSize = Supply?.PackSize ?? 1,
                MinQuantity = Supply?.MinimumQuantity ?? 0,
                FixedQuantity = Supply?.OrderQuantity,
                SaleDays = new[] { SoldUntil, Supply?.LastDay }.Min()?.DayNumber - Today.DayNumber + 1,
                CanOrder = IsStocked && IsRestocked && !IsBought && !IsCleared,
                IsSellingVariant = IsSellingVariant,
                MaxDaysEarly = terms.HasOwnTarget ? null : MaxDaysEarly + (int)(2 * policy.LeadTimeDeviation),
            },
        };
    }

    // The last known sale can be long ago. Beyond its end, the outlook repeats its last year.
    private DemandOutlook GetDemand(int days)
    {
        var units = new float[days];
        if (Outlook is null)
        {
            return new DemandOutlook(units, 0, 0, 0);
        }

        var known = Outlook.Demand.Units;
        var passed = Math.Max(0, Today.DayNumber - Outlook.Origin.DayNumber - 1);
        var year = Math.Min(SameWeekdayLastYear, known.Length);
        var end = Math.Min(days, SoldUntil?.DayNumber - Today.DayNumber + 1 ?? days);
        for (var day = Math.Max(0, SoldFrom?.DayNumber - Today.DayNumber ?? 0); day < end; day++)
        {
            var beyond = passed + day - known.Length;
            units[day] = known[beyond < 0 ? passed + day : known.Length - year + (beyond % year)];
        }

        return Outlook.Demand with { Units = units };
    }
}
