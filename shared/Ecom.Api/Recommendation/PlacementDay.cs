namespace Ecom.Api.Recommendation;

/// <summary>
/// The outcomes of one day's responses for a placement, model version and arm. An outcome counts for the day of its
/// response.
/// </summary>
public sealed record PlacementDay
{
    /// <summary>The day in UTC.</summary>
    public required string Day { get; init; }

    public required string Placement { get; init; }

    /// <summary>The model version, or 0 if the responses contain no list from a model.</summary>
    public required int ModelVersion { get; init; }

    /// <summary>The number of the experiment, or 0 outside experiments.</summary>
    public required int Experiment { get; init; }

    /// <summary>The index of the arm, or 0 outside experiments.</summary>
    public required int Arm { get; init; }

    /// <summary>The number of recommendation responses served.</summary>
    public required long Answers { get; init; }

    /// <summary>The number of products shown, summed over all responses.</summary>
    public required long Impressions { get; init; }

    /// <summary>The number of responses without any product.</summary>
    public required long Empty { get; init; }

    /// <summary>The number of degraded responses.</summary>
    public required long Degraded { get; init; }

    /// <summary>The number of responses that took more than 50 ms inside the service.</summary>
    public required long Slow { get; init; }

    /// <summary>The number of recommended products that were clicked.</summary>
    public required long Clicks { get; init; }

    /// <summary>The number of recommended products that were added to a cart.</summary>
    public required long Carts { get; init; }

    /// <summary>The number of attributed order lines.</summary>
    public required long Orders { get; init; }

    /// <summary>The value of the attributed order lines, in minor units of the base currency.</summary>
    public required long Revenue { get; init; }

    /// <summary>Their value after order discounts and without tax, in minor units.</summary>
    public long NetSales { get; init; }

    /// <summary>The number of distinct products shown.</summary>
    public required long ProductsShown { get; init; }

    /// <summary>The number of products that the shop currently sells.</summary>
    public required long Catalogue { get; init; }

    /// <summary>The clicks per impression.</summary>
    public double ClickRate => Share(Clicks, Impressions);

    /// <summary>Additions to a cart per product shown.</summary>
    public double CartRate => Share(Carts, Impressions);

    /// <summary>Attributed order lines per product shown.</summary>
    public double BuyRate => Share(Orders, Impressions);

    /// <summary>The distinct products shown, as a share of the catalogue.</summary>
    public double Coverage => Math.Min(1, Share(ProductsShown, Catalogue));

    private static double Share(long part, long total) => total == 0 ? 0 : (double)part / total;
}
