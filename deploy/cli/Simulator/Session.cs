namespace Ecom.Cli.Simulator;

/// <summary>State of one visit while it runs.</summary>
internal sealed class Session
{
    public required Customer Customer { get; init; }

    public required RandomStream Random { get; init; }

    public required DateOnly Day { get; init; }

    public required Visit Visit { get; init; }

    public required DateTimeOffset Clock { get; set; }

    public List<CartLine> Cart { get; } = [];

    /// <summary>Where an order is placed. About a fifth of the visits use the shop's app.</summary>
    public string SalesChannel => Visit.SessionId.Sum(letter => letter) % 5 == 0 ? "app" : "web";

    public void Wait(double fromSeconds, double untilSeconds) =>
        Clock = Clock.AddMilliseconds(Math.Round(1000 * Random.Uniform(fromSeconds, untilSeconds)));
}

/// <summary>A product in a cart, at the price of the day.</summary>
internal sealed record CartLine(int Product, int Quantity, decimal Price);

/// <summary>How a payment is made.</summary>
internal sealed record Payer(Card Card, string Email, string BillingCountry, string ShippingCountry)
{
    public BankOdds Odds { get; init; } = BankOdds.Cardholder;

    /// <summary>A key for the billing address; null for the customer's home.</summary>
    public string? Cardholder { get; init; }

    /// <summary>A key for the shipping address; null for the billing address.</summary>
    public string? Recipient { get; init; }

    /// <summary>A key that is the same for cards of one range; null for any range.</summary>
    public string? RangeOf { get; init; }

    /// <summary>The device and connection of the payment, if they are not the visit's.</summary>
    public Device? Device { get; init; }

    public bool BuysGiftCards { get; init; }
}
