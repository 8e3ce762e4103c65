namespace Ecom.Profiling.Audiences;

/// <summary>The extra sales of all members of an audience, compared with its control group.</summary>
internal sealed record AudienceUplift
{
    /// <summary>The id of the audience.</summary>
    public required Guid Id { get; init; }

    public required string Name { get; init; }

    /// <summary>When the audience was created.</summary>
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>When the audience was retired, or null.</summary>
    public DateTimeOffset? StoppedAt { get; init; }

    /// <summary>The number of customers who had become members by the end of the period.</summary>
    public int Treated { get; init; }

    /// <summary>The number of customers who had entered the control group by then.</summary>
    public int Control { get; init; }

    /// <summary>The extra sales in minor units of the base currency, or null if there is a note.</summary>
    public long? Amount { get; init; }

    /// <summary>The lower bound of the amount's 95% confidence interval.</summary>
    public long? Low { get; init; }

    /// <summary>The upper bound of the interval.</summary>
    public long? High { get; init; }

    /// <summary>Why the groups were not compared, or null if they were.</summary>
    public string? Note { get; init; }
}
