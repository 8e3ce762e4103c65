using Ecom.Cli.Simulator;
using static Ecom.Lab.Simulations.Situations.AccountAge;
using static Ecom.Lab.Simulations.Situations.Details;
using static Ecom.Lab.Simulations.Situations.Family;

namespace Ecom.Lab.Simulations.Situations.Tuned;

/// <summary>Customers who resemble attackers, and attacks that stay below obvious limits.</summary>
internal static class HardCases
{
    private static readonly BankOdds _thief = new(0, 0, 0, FailedChallenge: 1) { IsExact = true };
    private static readonly Integration _paymentsOnly = new() { SendsEvents = false, Omits = Phone };

    public static IReadOnlyList<Family> Customers { get; } =
    [
        FiveAmounts("US visitor, goods to a British hotel") with
        {
            Foreign = [PaymentCard | Billing],
            Countries = ["US"],
        },
        FiveAmounts("regular in Spain with a new phone") with
        {
            Accounts = [Regular],
            Changes = Computer,
            Foreign = [Ip],
            Countries = ["ES"],
        },
        FiveAmounts("new customer, employer's VPN in the Netherlands") with { Foreign = [Ip], Countries = ["NL"] },
        FiveAmounts("new customer, card of a Lithuanian app bank") with { Foreign = [PaymentCard], Countries = ["LT"] },
        Verified("8 staff, one company card, goods to their homes") with
        {
            Payments = 8,
            Changes = Shipping,
            Shares = PaymentCard | Billing,
            MayShare = [Ip],
        },
        Verified("10 telephone orders typed by one agent") with
        {
            Payments = 10,
            Shares = Computer,
            Integrations = [_paymentsOnly],
        },
        Verified("6 collect goods for 220 from the store") with { Amount = 220, Changes = Shipping, Shares = Shipping },
        Verified("6 foreign students in one hall") with
        {
            Foreign = [PaymentCard, PaymentCard | Billing],
            Shares = Ip | Shipping,
        },
        Verified("one basket charged for 6 sellers") with { MinutesApart = 0.02, Shares = Everything },
    ];

    public static IReadOnlyList<Family> Attacks { get; } =
    [
        Quiet("all three of the bank's checks failed") with
        {
            Payments = 1,
            Amount = 180,
            Changes = Shipping,
            Banks = [_thief with { WrongCode = 1, WrongAddress = 1 }],
            Integrations = [_paymentsOnly with { ChallengeShare = 1 }],
        },
        Quiet("20 guests in four minutes, one card range, all declined") with
        {
            Payments = 20,
            MinutesApart = 0.2,
            Amount = 25,
            Accounts = [Guest],
            Shares = Bin,
            Banks = [_thief with { Decline = 1 }],
        },
        Quiet("10 accounts and cards with one e-mail address") with
        {
            Payments = 10,
            MinutesApart = 6,
            Shares = Mailbox,
        },
        Quiet("one account, 8 cards in 70 minutes") with
        {
            Payments = 8,
            MinutesApart = 10,
            Shares = Account,
            MayShare = [Login | Home],
        },
        Quiet("6 regulars' accounts, one new device and address") with
        {
            Amount = 90,
            Accounts = [Regular],
            Changes = Computer | Shipping,
            Shares = DeviceId | Shipping,
        },
        Quiet("10 cards, one delivery address, 95 each") with
        {
            Payments = 10,
            MinutesApart = 12,
            Amount = 95,
            Changes = Shipping,
            Shares = Shipping,
        },
        Quiet("6 cards, one address for goods and bill, address check failed") with
        {
            Amount = 400,
            Shares = Home,
            Banks = [_thief with { WrongAddress = 1 }],
            Integrations = [_paymentsOnly],
        },
        Quiet("6 gift cards, prepaid card, throw-away e-mail, by day") with
        {
            Amount = 100,
            GiftCardChance = 1,
            PrepaidChance = 1,
            DisposableMailChance = 1,
        },
        Quiet("card, account and device of a fraud known for 32 days") with
        {
            Payments = 1,
            Shares = PaymentCard | Account | DeviceId,
            Before = scene => scene.AddFraud(32),
        },
    ];

    // New customers who pass all of the bank's checks.
    private static Family Verified(string name) => Genuine(name) with
    {
        Payments = 6,
        MinutesApart = (3, 30),
        StartHour = (10, 15),
        Amount = (40, 150),
        Accounts = [New],
        Foreign = [None],
        MayChange = [],
        RespellChance = 0,
        DisposableMailChance = 0,
        Banks = [_thief with { FailedChallenge = 0 }],
        Integrations = [_paymentsOnly with { ChallengeShare = 1 }],
    };

    private static Family FiveAmounts(string name) =>
        Verified(name) with { Payments = 5, Amount = 1, AmountFactors = [30, 60, 120, 180, 350] };

    // An attack with no other sign than those that the case names.
    private static Family Quiet(string name) => Verified(name) with
    {
        IsAttack = true,
        Banks = [_thief],
        Integrations = [_paymentsOnly, _paymentsOnly with { SendsChecks = false }],
    };
}
