namespace Ecom.Lab.Evaluate.Customers;

/// <summary>A basket of which one product is hidden.</summary>
/// <param name="Hidden">
/// The hidden product; negative if it is not in the training data and so cannot be suggested.
/// </param>
/// <param name="Rest">The other products that are in the training data.</param>
internal readonly record struct HeldBasket(int Hidden, int[] Rest)
{
    public static HeldBasket Create(int[] items, long number)
    {
        var hidden = (int)(number % items.Length);
        return new HeldBasket(
            items[hidden] < 0 ? int.MinValue : items[hidden],
            [.. items.Where((item, at) => at != hidden && item >= 0)]);
    }
}
