namespace Ecom.Profiling.Rules;

/// <summary>The kinds of item that a rule can relate.</summary>
internal static class RuleItems
{
    public const string Products = "products";

    /// <summary>Categories of the same level, so that none contains another.</summary>
    public const string Categories = "categories";

    /// <summary>Products with all their variants. A product without variants is its own group.</summary>
    public const string Groups = "groups";

    public static readonly string[] All = [Products, Categories, Groups];
}
