namespace Ecom.Api.Analytics;

/// <summary>What visitors searched for in a period.</summary>
/// <param name="Currency">The ISO 4217 code of all amounts.</param>
/// <param name="From">The first day.</param>
/// <param name="To">The last day.</param>
/// <param name="Totals">The sums of all searches that match the filters. Its term is empty.</param>
/// <param name="Rows">One page of terms.</param>
/// <param name="Total">The number of terms on all pages.</param>
public sealed record SearchReport(
    string Currency, DateOnly From, DateOnly To, SearchFigures Totals, IReadOnlyList<SearchFigures> Rows, long Total);

/// <summary>The searches for a term.</summary>
/// <param name="Term">The term in lower case, with personal data masked.</param>
/// <param name="Searches">The number of searches.</param>
/// <param name="WithoutResults">The number that found nothing; null if none came with a result count.</param>
/// <param name="UnknownResults">The number that came without a result count.</param>
/// <param name="WithoutClicks">The number that led to no product, apart from those that found nothing.</param>
/// <param name="Orders">The number of orders for which this was the visit's last search with a click.</param>
/// <param name="Sales">The gross sales less discounts of those orders, in minor units.</param>
public sealed record SearchFigures(
    string Term, long Searches, long? WithoutResults, long UnknownResults, long WithoutClicks, long Orders, long Sales);
