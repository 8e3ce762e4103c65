using System.Text.RegularExpressions;

namespace Ecom.Console.SampleShop;

/// <summary>What the browser sends to pay. It has no prices, because a visitor could change them.</summary>
/// <param name="CheckoutId">A random id that stays the same in a retry, so that the order is placed once.</param>
/// <param name="AnonymousId">The browser's id, which links the order to the visit.</param>
/// <param name="Card">The test card: ordinary or suspicious.</param>
/// <param name="Lines">The cart.</param>
internal sealed partial record CheckoutRequest(string CheckoutId, string AnonymousId, string Card, CartLine[] Lines)
{
    private const int MaxLines = 50;
    private const int MaxQuantity = 10;

    public string? FindError() =>
        !Id().IsMatch(CheckoutId ?? "") || !Id().IsMatch(AnonymousId ?? "")
            ? "The ids must have 8 to 64 letters, digits and hyphens."
        : Card is not ("ordinary" or "suspicious") ? "Choose one of the test cards."
        : Lines is not { Length: >= 1 and <= MaxLines } ? $"The cart must have 1 to {MaxLines} products."
        : !AreValid(Lines) ? $"Each product must occur once, with a quantity from 1 to {MaxQuantity}."
        : null;

    private static bool AreValid(CartLine[] lines) => lines.All(line => line is { Quantity: >= 1 and <= MaxQuantity })
        && lines.DistinctBy(line => line.ProductId).Count() == lines.Length;

    [GeneratedRegex(@"^[A-Za-z0-9-]{8,64}\z")]
    private static partial Regex Id();
}

internal sealed record CartLine(string ProductId, int Quantity);
