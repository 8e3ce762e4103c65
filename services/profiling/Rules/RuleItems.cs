namespace Ecom.Profiling.Rules;

/// <summary>The kinds of item that a rule can relate.</summary>
internal static class RuleItems
{
    public const string Products = "products";

    /// <summary>Categories of the same level, so that none contains another.</summary>
    public const string Categories = "categories";

    public static readonly string[] All = [Products, Categories];
}
