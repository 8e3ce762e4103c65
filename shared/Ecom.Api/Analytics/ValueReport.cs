namespace Ecom.Api.Analytics;

/// <summary>What Ecom earned in a period. The columns overlap and differ in certainty, so they have no sum.</summary>
public sealed record ValueReport
{
    /// <summary>The shop's base currency.</summary>
    public required string Currency { get; init; }

    /// <summary>The first day of the period.</summary>
    public required DateOnly From { get; init; }

    /// <summary>The last day of the period.</summary>
    public required DateOnly To { get; init; }

    /// <summary>The extra sales compared with control groups.</summary>
    public required ValueColumn Measured { get; init; }

    /// <summary>The sales that followed clicks on recommendations.</summary>
    public required ValueColumn Credited { get; init; }

    /// <summary>The fraud that was stopped, less the good orders that were refused.</summary>
    public required ValueColumn Estimated { get; init; }

    /// <summary>The estimated sales that sold-out products lost. They are no earning.</summary>
    public required ValueColumn LostSales { get; init; }

    /// <summary>The services that did not respond. The columns that need them have no amount.</summary>
    public required IReadOnlyList<string> Unavailable { get; init; }
}

/// <summary>An amount of money, and how it was found.</summary>
public abstract record ValueFigure
{
    /// <summary>The amount in minor units of the base currency. A loss is negative. It is null if unknown.</summary>
    public long? Amount { get; init; }

    /// <summary>The lower bound of a measured amount's 95% confidence interval.</summary>
    public long? Low { get; init; }

    /// <summary>The upper bound of the interval.</summary>
    public long? High { get; init; }

    /// <summary>Whether the interval includes zero, so that the amount may be chance. Null without one.</summary>
    public bool? IncludesZero => Low is null ? null : Low <= 0 && High >= 0;

    /// <summary>How the amount is computed.</summary>
    public required string Method { get; init; }

    /// <summary>Why there is no amount, or what it leaves out.</summary>
    public string? Note { get; init; }
}

/// <summary>The total of one kind of evidence.</summary>
public sealed record ValueColumn : ValueFigure
{
    /// <summary>Whether every service that the column needs has responded.</summary>
    public bool IsAvailable { get; init; } = true;

    /// <summary>The parts of the total.</summary>
    public IReadOnlyList<ValueItem> Items { get; init; } = [];

    /// <summary>Adds up the items and their intervals, if any has been measured.</summary>
    public ValueColumn WithMeasuredTotal()
    {
        // Losses and uncertain results count too, because a sum of the winners alone would be too high.
        var measured = Items.Where(item => item is { Amount: not null, IsInTotal: true }).ToArray();
        var amount = measured is [] ? null : measured.Sum(item => item.Amount);
        return this with
        {
            Amount = amount, Low = amount - GetMargin(one => one.Low), High = amount + GetMargin(one => one.High),
        };

        // The groups are drawn independently, so their variances add up.
        long GetMargin(Func<ValueItem, long?> getBound) =>
            (long)Math.Round(Math.Sqrt(measured.Sum(one => Math.Pow(getBound(one) - one.Amount ?? 0, 2))));
    }
}

/// <summary>A part of a column.</summary>
public sealed record ValueItem : ValueFigure
{
    /// <summary>
    /// One of control_group, experiment, audience, campaign, placement, fraud_stopped, good_orders_refused, product and
    /// other_products.
    /// </summary>
    public required string Kind { get; init; }

    /// <summary>The id of the experiment, audience, campaign, placement or product.</summary>
    public string? Id { get; init; }

    public required string Name { get; init; }

    /// <summary>False if the total leaves the amount out, because another item includes it.</summary>
    public bool IsInTotal { get; init; } = true;

    /// <summary>The send date of a campaign, or the first day of the period on which another comparison ran.</summary>
    public DateOnly? From { get; init; }

    /// <summary>The last day of the period on which it ran.</summary>
    public DateOnly? To { get; init; }
}
