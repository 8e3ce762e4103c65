namespace Ecom.Api.Profiling;

/// <summary>The activity of one cohort in one period.</summary>
/// <param name="Cohort">The first day of the period in which the cohort's customers first ordered.</param>
/// <param name="After">The number of periods since then. The first period is 0.</param>
/// <param name="Customers">The number of customers who ordered in the period.</param>
/// <param name="Orders">The number of their orders in the period.</param>
/// <param name="Spent">The total of these orders after refunds, in minor units of the base currency.</param>
public sealed record CohortPeriod(DateOnly Cohort, int After, int Customers, int Orders, long Spent);

/// <summary>The customers who ordered in one month.</summary>
/// <param name="Month">The first day of the month.</param>
/// <param name="New">The number of customers who placed their first order.</param>
/// <param name="Returning">The number of customers who had also ordered in an earlier month.</param>
public sealed record MonthlyBuyers(DateOnly Month, int New, int Returning);

/// <summary>Customer counts by recency and frequency.</summary>
/// <param name="Recencies">The row labels: ranges of days since the last order.</param>
/// <param name="Frequencies">The column labels: ranges of the number of orders.</param>
/// <param name="Cells">The cells that have customers.</param>
public sealed record GridResponse(
    IReadOnlyList<string> Recencies, IReadOnlyList<string> Frequencies, IReadOnlyList<GridCell> Cells);

/// <summary>The customers in one recency and frequency range.</summary>
/// <param name="Recency">The row index. Row 0 has the most recent customers.</param>
/// <param name="Frequency">The column index. Column 0 has the customers with a single order.</param>
/// <param name="Customers">The number of customers.</param>
/// <param name="Spent">The total spend after refunds, in minor units of the base currency.</param>
public sealed record GridCell(int Recency, int Frequency, int Customers, long Spent);

/// <summary>A group of customers with the same attribute values.</summary>
/// <param name="Group">The group's attribute values by name. A value is null if it is unknown.</param>
/// <param name="Customers">The number of customers.</param>
/// <param name="Buyers">The number of customers who ordered.</param>
/// <param name="Orders">The number of orders.</param>
/// <param name="Spent">The total spend after refunds, in minor units of the base currency.</param>
public sealed record CustomerGroup(
    IReadOnlyDictionary<string, string?> Group, int Customers, int Buyers, long Orders, long Spent);

/// <summary>The report on which products in a first order lead to a second order.</summary>
/// <param name="Customers">The number of customers whose first order is old enough to be included.</param>
/// <param name="Again">The number of those customers who ordered again within the period.</param>
/// <param name="Products">The products of first orders, highest repeat rate first.</param>
public sealed record SecondOrdersResponse(int Customers, int Again, IReadOnlyList<SecondOrder> Products);

/// <summary>The repeat rate of customers whose first order contained a product.</summary>
/// <param name="ProductId">The product id.</param>
/// <param name="Name">The product name, or null if it is unknown.</param>
/// <param name="Buyers">The number of customers whose first order contained the product.</param>
/// <param name="Again">The number of those customers who ordered again within the period.</param>
/// <param name="Share">The share of those customers who ordered again.</param>
/// <param name="OthersShare">The same share among customers whose first order did not contain the product.</param>
/// <param name="IsCertain">
/// Whether the difference is statistically significant, corrected for the number of products.
/// </param>
public sealed record SecondOrder(
    string ProductId, string? Name, int Buyers, int Again, double Share, double OthersShare, bool IsCertain);

/// <summary>An association rule with the names of its products or categories.</summary>
public sealed record RuleResponse
{
    /// <summary>The antecedent: product or group ids, or a category path such as "Home / Lights".</summary>
    public required IReadOnlyList<string> From { get; init; }

    public required IReadOnlyList<string> FromNames { get; init; }

    /// <summary>The consequent: a product or group id, or a category path.</summary>
    public required string To { get; init; }

    public required string ToName { get; init; }

    /// <summary>The share of all baskets, or of the segment's baskets, that contain both sides.</summary>
    public required double Support { get; init; }

    /// <summary>The share of the baskets with the antecedent that also contain the consequent.</summary>
    public required double Confidence { get; init; }

    /// <summary>How many times more often both sides occur together than expected by chance.</summary>
    public required double Lift { get; init; }

    /// <summary>The number of baskets that contain both sides.</summary>
    public required int Baskets { get; init; }

    /// <summary>The number of baskets that contain the antecedent.</summary>
    public required int FromBaskets { get; init; }

    /// <summary>
    /// How many times more often the rule would be wrong if its sides were independent. Null for a rule that was never
    /// wrong.
    /// </summary>
    public double? Conviction { get; init; }

    /// <summary>The p-value, corrected for the number of rules tested. Null if the rule was not tested.</summary>
    public double? PValue { get; init; }

    /// <summary>
    /// How the rule was found. exact: item sets in many baskets; pair: two products in a few baskets; customers: bought
    /// by the same customers at any time; later: bought within 30 days of an order. The counts refer to baskets,
    /// customers or orders accordingly.
    /// </summary>
    public required string Source { get; init; }

    /// <summary>
    /// The condition for an audience of the customers who kept the antecedent and never bought the consequent.
    /// </summary>
    public required string Condition { get; init; }
}
