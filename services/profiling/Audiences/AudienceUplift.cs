namespace Ecom.Profiling.Audiences;

/// <summary>The extra sales of all members of an audience or campaign, compared with its control group.</summary>
internal sealed record AudienceUplift
{
    /// <summary>The id of the audience or campaign.</summary>
    public required Guid Id { get; init; }

    public required string Name { get; init; }

    /// <summary>When the audience was created or the campaign was sent.</summary>
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>When the audience was retired or the campaign ends, or null.</summary>
    public DateTimeOffset? StoppedAt { get; init; }

    /// <summary>The number of customers who had become members by the end of the period.</summary>
    public int Treated { get; init; }

    /// <summary>The number of customers who had entered the control group by then.</summary>
    public int Control { get; init; }

    /// <summary>The extra sales in minor units of the base currency, or null if they are unknown.</summary>
    public long? Amount { get; init; }

    /// <summary>The lower bound of the amount's 95% confidence interval.</summary>
    public long? Low { get; init; }

    /// <summary>The upper bound of the interval.</summary>
    public long? High { get; init; }

    /// <summary>Why the groups were not compared, or a remark on the amount.</summary>
    public string? Note { get; init; }

    public bool IsCampaign { get; init; }

    /// <summary>False if the amount of an audience that this one is based on already includes it.</summary>
    public bool IsInTotal { get; init; } = true;

    /// <summary>Describes a sent campaign. Cancelled ones count too, so that stopping a loser cannot hide it.</summary>
    public static AudienceUplift From(Campaign campaign)
    {
        var result = campaign.Result!;
        var total = result.Sales?.Total;
        return new AudienceUplift
        {
            Id = campaign.CampaignId,
            Name = campaign.Name,
            IsCampaign = true,
            StartedAt = campaign.SendAt,
            StoppedAt = campaign.CancelledAt ?? campaign.EndsAt,
            Treated = result.Members.Customers,
            Control = result.Control.Customers,
            Amount = (long?)total?.Value,
            Low = (long?)total?.Low,
            High = (long?)total?.High,
            Note = total is null || result.Verdict is null ? result.Summary : null,
        };
    }

    public AudienceUplift ExcludeIf(bool isCovered) => !isCovered || Amount is null ? this : this with
    {
        IsInTotal = false,
        Note = "It is not added to the total, because the result of an audience that it is based on includes it.",
    };
}
