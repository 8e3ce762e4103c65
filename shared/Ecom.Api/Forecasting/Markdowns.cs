namespace Ecom.Api.Forecasting;

/// <summary>A markdown that was applied.</summary>
/// <param name="Id">The markdown's id.</param>
/// <param name="State">One of planned, running, ended and cancelled. The last two allow reorders.</param>
/// <param name="Plan">What was expected when it was applied.</param>
/// <param name="CreatedBy">The person or API key that applied it.</param>
public sealed record Markdown(Guid Id, string State, MarkdownPlan Plan, string CreatedBy);

/// <summary>A proposed markdown.</summary>
/// <param name="Plan">The totals.</param>
/// <param name="Products">The products, beginning with the highest value that would remain without a markdown.</param>
public sealed record MarkdownPreview(MarkdownPlan Plan, MarkdownProduct[] Products);

/// <summary>The totals of a markdown.</summary>
/// <param name="Name">The display name.</param>
/// <param name="FirstDay">The first day on which a price may change.</param>
/// <param name="ClearBy">The clearance date.</param>
/// <param name="Products">The number of products.</param>
/// <param name="Units">The units to sell, including open orders.</param>
/// <param name="WithMarkdown">The outcome at the planned prices.</param>
/// <param name="WithoutMarkdown">The outcome at today's prices.</param>
/// <param name="Explanation">The result in words.</param>
/// <param name="Skipped">The products that are left out.</param>
public sealed record MarkdownPlan(
    string Name,
    DateOnly FirstDay,
    DateOnly ClearBy,
    int Products,
    long Units,
    ClearanceOutcome WithMarkdown,
    ClearanceOutcome WithoutMarkdown,
    string Explanation,
    IReadOnlyList<SkippedProduct> Skipped);

/// <summary>A product for which no markdown can be planned.</summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="Reason">Why it is left out.</param>
public sealed record SkippedProduct(string ProductId, string Reason);

/// <summary>What is expected by the clearance date.</summary>
/// <param name="Revenue">The revenue, in minor units of the base currency.</param>
/// <param name="Leftover">The units that remain, averaged over high and low demand.</param>
/// <param name="ChanceOfClearing">
/// The probability, from 0 to 1, that the last unit is sold. A total has the mean of its products, weighted by units.
/// </param>
public sealed record ClearanceOutcome(long Revenue, double Leftover, double ChanceOfClearing)
{
    /// <summary>The revenue without tax, in minor units. It is null if it was not recorded.</summary>
    public long? NetRevenue { get; init; }
}

/// <summary>The markdown of one product.</summary>
public sealed record MarkdownProduct : PriceSchedule
{
    public const string NotNeeded = "not_needed";
    public const string Clears = "clears";
    public const string CannotClear = "cannot_clear";
    public const string Assumed = "assumed";

    public string? Name { get; init; }

    /// <summary>One of not_needed, clears and cannot_clear. The variants of a group share it.</summary>
    public required string Outcome { get; init; }

    /// <summary>The units to sell: the stock, open orders and expected returns, less back-orders.</summary>
    public required long Units { get; init; }

    /// <summary>The units on hand now.</summary>
    public int? Stock { get; init; }

    /// <summary>The lowest allowed price, in minor units of the base currency.</summary>
    public required long Floor { get; init; }

    /// <summary>The percentage change in demand for a price increase of one percent.</summary>
    public required double Elasticity { get; init; }

    /// <summary>One of own_sales, similar_products, entered and assumed.</summary>
    public required string ElasticitySource { get; init; }

    public required ClearanceOutcome WithMarkdown { get; init; }

    public required ClearanceOutcome WithoutMarkdown { get; init; }

    public string Explanation { get; init; } = "";
}
