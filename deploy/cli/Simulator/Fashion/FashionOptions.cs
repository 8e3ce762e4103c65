namespace Ecom.Cli.Simulator.Fashion;

/// <summary>The size of the fashion shop, and the incidents to plant in it.</summary>
public sealed record FashionOptions
{
    /// <summary>The random seed. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>The people who come back to the shop, at least 10. Traffic grows in proportion.</summary>
    public int Customers { get; init; } = 2_000;

    /// <summary>Days of history, at least 14. The default is three years.</summary>
    public int Days { get; init; } = 1_096;

    /// <summary>The last days, whose events can raise alerts. The first has every kind of fraud. Default 0.</summary>
    public int LiveDays { get; init; }

    /// <summary>The incidents. There are none by default.</summary>
    public IReadOnlyList<Incident> Incidents { get; init; } = [];

    /// <summary>Leaves out the events, which take most of the time and memory.</summary>
    public bool TruthOnly { get; init; }

    internal bool Has(IncidentKind kind, DateOnly day, string? target = null) =>
        Incidents.Any(one => one.Kind == kind && one.From <= day && day <= one.Until && one.Target == target);

    internal void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Customers, 10);
        ArgumentOutOfRangeException.ThrowIfLessThan(Days, 14);
        ArgumentOutOfRangeException.ThrowIfNegative(LiveDays);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(LiveDays, Days);
    }
}

/// <summary>A planted change that analytics or monitoring should find.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="From">The first day.</param>
/// <param name="Until">The last day, included.</param>
/// <param name="Target">The group, campaign or category, for the kinds that need one.</param>
public sealed record Incident(IncidentKind Kind, DateOnly From, DateOnly Until, string? Target = null)
{
    internal void Validate(IReadOnlyList<Style> styles)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Until, From);
        string?[] targets = Kind switch
        {
            IncidentKind.StockOut => [.. styles.Where(style => style.Parts.Count == 0).Select(style => style.Group)],
            IncidentKind.LostCampaign => [.. Channel.All.Select(channel => channel.Campaign).OfType<string>()],
            IncidentKind.PriceRise => [.. styles.Select(style => style.Category).Distinct()],
            _ => [null],
        };
        if (!targets.Contains(Target))
        {
            throw new ArgumentException(
                $"The target of {Kind} must be one of: {string.Join(", ", targets.Select(one => one ?? "null"))}.");
        }
    }
}

/// <summary>The kinds of incidents.</summary>
public enum IncidentKind
{
    /// <summary>Every variant of the target group is out of stock.</summary>
    StockOut,

    /// <summary>The target campaign brings no visits.</summary>
    LostCampaign,

    /// <summary>The prices of the target category are 40 % higher.</summary>
    PriceRise,

    /// <summary>Visitors on phones can start the checkout, but cannot pay.</summary>
    BrokenMobileCheckout,

    /// <summary>Customers prefer other categories, and unpopular styles become the popular ones.</summary>
    TasteShift,

    /// <summary>Views, wishes and additions to the cart name products that are not in the catalogue.</summary>
    BrokenTracking,
}
