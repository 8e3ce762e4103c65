namespace Ecom.Lab.Evaluate.Customers;

/// <summary>A basket of which one product is hidden.</summary>
/// <param name="Hidden">Negative if the product was unknown before: nobody can propose it.</param>
/// <param name="Rest">The known ones of the others.</param>
internal readonly record struct HeldBasket(int Hidden, int[] Rest)
{
    public static HeldBasket Of(int[] items, long number)
    {
        var hidden = (int)(number % items.Length);
        return new HeldBasket(
            items[hidden] < 0 ? int.MinValue : items[hidden],
            [.. items.Where((item, at) => at != hidden && item >= 0)]);
    }
}
