namespace Ecom.Profiling.Rules;

/// <summary>The ways in which a rule can be found.</summary>
internal static class RuleSource
{
    /// <summary>Sets of products that are in many baskets.</summary>
    public const string Exact = "exact";

    /// <summary>Two products that appear together in a few baskets.</summary>
    public const string Pair = "pair";

    /// <summary>Two products that the same customers buy at any time.</summary>
    public const string Customers = "customers";

    /// <summary>A product that is bought within 30 days of an order that contains the other.</summary>
    public const string Later = "later";

    public static readonly string[] All = [Exact, Pair, Customers, Later];
}
