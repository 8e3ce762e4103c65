using Ecom.Console.Components;

namespace Ecom.Console.Prices;

/// <summary>Advice for a product, or for variants with one price. Amounts are in minor units.</summary>
public sealed record PriceAdvice(
    string ProductId,
    string[] ProductIds,
    string? Name,
    string? Category,
    string Action,
    string Reason,
    long Price,
    long AdvisedPrice,
    double? ChanceOfGain,
    long ExpectedGain,
    long MinTried,
    long MaxTried,
    long? MarketPrice,
    long? PlannedPrice,
    AdvisedTest? Test)
{
    public bool IsChange => AdvisedPrice != Price;

    public bool CanAccept => IsChange && PlannedPrice is null;

    public Tone Tone => IsChange ? Tone.Good : Test is null ? Tone.Neutral : Tone.Info;

    public string TestAddress => Links.Escape($"/prices/tests?product={ProductId}&price={Test?.Price}");
}

/// <summary>The price that advice proposes to test.</summary>
public sealed record AdvisedTest(long Price);
