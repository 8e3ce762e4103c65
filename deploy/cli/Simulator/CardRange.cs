namespace Ecom.Cli.Simulator;

/// <summary>The cards of one bank's product, which share their first six digits.</summary>
/// <param name="Bin">The bank identification number.</param>
/// <param name="Funding">"credit", "debit" or "prepaid".</param>
internal sealed record CardRange(string Bin, string Funding)
{
    private const int RangesPerCountry = 150;
    private const int PrepaidEvery = 15;

    /// <summary>Draws a range of a country. The most popular one has a seventh of all cards.</summary>
    public static CardRange Draw(RandomStream random, string country, bool isPrepaid = false, string scheme = "visa")
    {
        var rank = isPrepaid ? PrepaidEvery * random.Int(1, 10) : (int)Math.Pow(RangesPerCountry, random.Uniform());
        var number = (((((country[0] - 'A') * 26) + country[1] - 'A') * RangesPerCountry) + rank) % 100_000;
        var industry = scheme switch { "visa" => 4, "mastercard" => 5, _ => 3 };
        return new CardRange(
            $"{industry}{number:D5}", rank % PrepaidEvery == 0 ? "prepaid" : rank % 3 == 0 ? "credit" : "debit");
    }
}
