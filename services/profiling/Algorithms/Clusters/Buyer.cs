using System.Text.RegularExpressions;

namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>A customer as clustering sees them.</summary>
/// <param name="Orders">Their newest orders, oldest first. Each has at least one product.</param>
/// <param name="BirthYear">The year of birth, if it is known.</param>
/// <param name="Gender">"female", "male" or "other", if it is known.</param>
public sealed record Buyer(BuyerOrder[] Orders, int? BirthYear = null, string? Gender = null)
{
    /// <summary>The number of a customer's newest orders that describe them.</summary>
    public const int MaxOrders = 20;

    /// <summary>The product of each order line.</summary>
    public IEnumerable<OrderedProduct> Products => Orders.SelectMany(order => order.Products);
}

/// <summary>An order, and whether it had a discount or a refund.</summary>
public sealed record BuyerOrder(OrderedProduct[] Products, bool HasDiscount = false, bool HasRefund = false);

/// <summary>A product. Orders share one instance, so that its texts are split only once.</summary>
/// <param name="name">Its name.</param>
/// <param name="levels">The levels of its category, from the top. Empty if it has none.</param>
/// <param name="price">Its price in the catalogue, if it is known.</param>
public sealed partial class OrderedProduct(string name, string[] levels, double? price)
{
    private static readonly string[] _fillers = ["and", "for", "the", "with", "set", "pack"];

    /// <summary>The product's name.</summary>
    public string Name => name;

    internal double? LogPrice { get; } = price > 0 ? Math.Log(price.Value) : null;

    internal string[] Categories { get; } = [.. levels.Select((_, last) => string.Join(" / ", levels[..(last + 1)]))];

    internal string[] Words => field ??=
        [.. Word().Matches(name.ToLowerInvariant()).Select(word => word.Value).Except(_fillers).DefaultIfEmpty(name)];

    // Scripts without case, such as Chinese, have shorter words.
    [GeneratedRegex(@"\p{L}[\p{L}\p{M}\d]{2,}|\p{Lo}+")]
    private static partial Regex Word();
}
