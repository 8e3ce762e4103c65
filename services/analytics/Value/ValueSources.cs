namespace Ecom.Analytics.Value;

/// <summary>The extra sales of an experiment, audience or campaign, as its service reports them.</summary>
internal sealed record Uplift(string Name, DateTimeOffset StartedAt, long Treated, long Control)
{
    public string? Id { get; init; }

    public string? ControlArm { get; init; }

    public bool IsControlGroup { get; init; }

    public bool IsCampaign { get; init; }

    public bool IsInTotal { get; init; } = true;

    public DateTimeOffset? StoppedAt { get; init; }

    public long? Amount { get; init; }

    public long? Low { get; init; }

    public long? High { get; init; }

    public string? Note { get; init; }
}

/// <summary>The sales that recommendation credits to its placements.</summary>
internal sealed record CreditedSales(double WindowDays, DateTimeOffset KeptFrom, PlacementSales[] Placements);

internal sealed record PlacementSales(string Placement, long Clicks, long Orders, long NetSales);

/// <summary>The purchases that fraud screening stopped.</summary>
internal sealed record StoppedPurchases(
    bool Screened, long Fraud, long FraudAmount, long Genuine, long GenuineAmount, long Undecided);

/// <summary>Forecasting's estimate of the sales that stock-outs cost.</summary>
internal sealed record LostSales(long? Amount, int Products, int NotEstimated, LostProduct[] Largest);

internal sealed record LostProduct(string ProductId, string Name, double Days, double Units, long Amount);
