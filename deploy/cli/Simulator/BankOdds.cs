namespace Ecom.Cli.Simulator;

/// <summary>How often the bank's checks fail for one kind of payer. The rates are assumptions.</summary>
/// <param name="Decline">The probability of a decline for other reasons than a failed check.</param>
/// <param name="WrongCode">The probability that the security code does not match.</param>
/// <param name="WrongAddress">The probability that the billing address does not match.</param>
/// <param name="FailedChallenge">The probability that the payer fails 3-D Secure when asked.</param>
internal sealed record BankOdds(double Decline, double WrongCode, double WrongAddress, double FailedChallenge)
{
    public static BankOdds Cardholder { get; } = new(0.04, 0.015, 0.05, 0.03);

    /// <summary>A thief who has the card number, and guesses the rest.</summary>
    public static BankOdds NumberOnly { get; } = new(0.6, 0.6, 0.8, 0.97);

    /// <summary>A thief who has what is printed on the card.</summary>
    public static BankOdds CardOnly { get; } = new(0.3, 0.05, 0.7, 0.9);

    /// <summary>A thief who also has the cardholder's address.</summary>
    public static BankOdds FullDetails { get; } = new(0.2, 0.02, 0.08, 0.85);

    /// <summary>A thief who can also obtain one-time passcodes.</summary>
    public static BankOdds Phished { get; } = new(0.1, 0.01, 0.08, 0.25);

    /// <summary>A thief who pays with the card that is saved in an account.</summary>
    public static BankOdds SavedCard { get; } = new(0.05, 0, 0.03, 0.85);

    /// <summary>Whether the bank performs every check, and declines only as <see cref="Decline"/> says.</summary>
    public bool IsExact { get; init; }

    /// <summary>Draws the bank's response to a payment with 3-D Secure, and to the same payment without it.</summary>
    public (BankResponse Plain, BankResponse Challenged) Draw(RandomStream random, string cardCountry)
    {
        bool Sometimes(double probability) => !IsExact && random.Chance(probability);

        // Few issuers outside these countries verify addresses.
        var address = Sometimes(cardCountry is "GB" or "US" or "CA" ? 0.04 : 0.9) ? "unchecked"
            : random.Chance(WrongAddress) ? "mismatch" : Sometimes(0.07) ? "partial" : "match";
        var code = random.Chance(WrongCode) ? "mismatch" : Sometimes(0.12) ? "unchecked" : "match";
        var challenge = Sometimes(0.03) ? "unavailable" : Sometimes(0.03) ? "attempted"
            : random.Chance(FailedChallenge) ? "failed" : "authenticated";
        var succeeded = !random.Chance(Decline) && !(code == "mismatch" && Sometimes(0.85));
        return (
            new BankResponse(succeeded, address, code, ThreeDsResult: null),
            new BankResponse(succeeded && (IsExact || challenge != "failed"), address, code, challenge));
    }
}

/// <summary>The bank's response to a payment. A check is null if the shop does not report it.</summary>
/// <param name="Succeeded">Whether the bank authorised the payment.</param>
/// <param name="AvsResult">The result of the address check.</param>
/// <param name="CvcResult">The result of the security code check.</param>
/// <param name="ThreeDsResult">The result of 3-D Secure.</param>
public sealed record BankResponse(bool Succeeded, string? AvsResult, string? CvcResult, string? ThreeDsResult);
