using Ecom.Cli.Simulator;
using static Ecom.Lab.Simulations.Situations.AccountAge;
using static Ecom.Lab.Simulations.Situations.Details;
using static Ecom.Lab.Simulations.Situations.Family;

namespace Ecom.Lab.Simulations.Situations.HeldOut;

/// <summary>The half that only measures. Don't read it, or its results, while you choose rules or settings.</summary>
internal static class HeldOutFamilies
{
    public static IReadOnlyList<Family> Customers { get; } =
    [
        Genuine("wedding guests send presents to one couple") with
        {
            Payments = (5, 14),
            MinutesApart = (120, 1_500),
            Amount = (30, 250),
            Foreign = [None],
            Changes = Shipping,
            Shares = Shipping,
        },
        Genuine("emigrant sends goods to parents") with
        {
            Payments = (1, 3),
            MinutesApart = (30, 8_000),
            StartHour = (7, 31),
            Foreign = [Ip | PaymentCard | Billing],
            Shares = Everything,
        },
        Genuine("overseas customers of one freight forwarder") with
        {
            Payments = (4, 10),
            MinutesApart = (400, 3_000),
            Foreign = [Ip | PaymentCard | Billing],
            Shares = Shipping,
            Before = Scene.MayBeKnown,
        },
        Genuine("one bank's cashback offer") with
        {
            Payments = (10, 25),
            MinutesApart = (2, 30),
            Amount = (30, 200),
            Foreign = [None],
            Shares = Bin,
        },
        Genuine("single-use virtual card for each order") with
        {
            Payments = (3, 7),
            MinutesApart = (1_000, 10_000),
            Changes = CardNumber,
            Shares = Everything & ~CardNumber,
            PrepaidChance = 0.5,
        },
        Genuine("customer returns after a year with everything new") with
        {
            Accounts = [Dormant],
            Changes = Computer | PaymentCard,
            MayChange = [Home, Phone],
        },
        Genuine("carer orders for relatives with their cards") with
        {
            Payments = (2, 4),
            MinutesApart = (10, 3_000),
            Amount = (15, 150),
            Shares = Login | Computer,
        },
        Genuine("last-minute gift card by e-mail") with
        {
            Amount = (15, 200),
            StartHour = (7, 26),
            Lacks = Shipping,
            GiftCardChance = 1,
        },
        Genuine("visitors on a festival's wireless network") with
        {
            Payments = (10, 25),
            MinutesApart = (0.5, 6),
            Amount = (10, 80),
            Foreign = [None],
            Changes = Ip,
            Shares = Network,
            MayShare = [Host],
        },
        Genuine("flatmates with their own cards and devices") with
        {
            Payments = (3, 6),
            MinutesApart = (30, 3_000),
            Amount = (15, 250),
            Shares = Ip | Shipping,
            MayShare = [Billing],
            RespellChance = 0.4,
        },
        Genuine("failed renewal retried every day") with
        {
            Payments = (3, 6),
            MinutesApart = 1_440,
            Amount = (6, 80),
            IsOneOrder = true,
            Accounts = [Regular],
            Shares = Everything,
            Lacks = Computer,
            Banks = [BankOdds.Cardholder with { Decline = 1, WrongCode = 0 }],
            LastBank = BankOdds.Cardholder,
        },
        Genuine("wallet payments without card details") with
        {
            Payments = (1, 4),
            MinutesApart = (10, 5_000),
            MayChange = [DeviceId, Ip, Shipping],
            Shares = Everything,
            Lacks = PaymentCard | Billing,
        },
    ];

    public static IReadOnlyList<Family> Attacks { get; } =
    [
        Attack("small test, then large orders with the same card") with
        {
            Payments = (4, 7),
            MinutesApart = (3, 90),
            Amount = (150, 700),
            AmountFactors = [0.01, 1],
            Shares = Everything,
        },
        CardTesting("slow card testing over days") with
        {
            Payments = (8, 16),
            MinutesApart = (90, 600),
            Shares = DeviceId,
            MayShare = [Network, Mailbox, Home],
        },
        CardTesting("security code guessed for one card") with
        {
            Shares = PaymentCard | Billing,
            MayShare = [Computer, Login],
            Banks = [BankOdds.NumberOnly with { WrongCode = 1, Decline = 1 }],
            LastBank = BankOdds.CardOnly,
        },
        Attack("fraudster returns to an address after months") with
        {
            Payments = (2, 6),
            MinutesApart = (200, 3_000),
            Shares = Shipping,
            MayShare = [Mailbox, Phone, DeviceId],
            Before = scene => scene.AddFraud((40, 170)),
        },
        CardTesting("script retries one basket with a list of cards") with
        {
            IsOneOrder = true,
            Amount = (10, 120),
            Shares = Home | Phone,
            MayShare = [Mailbox, Ip],
        },
        Takeover("bought accounts with stolen cards added") with
        {
            Changes = Computer | PaymentCard | Home,
            Shares = Shipping,
            MayShare = [DeviceId, Network],
            Banks = [BankOdds.CardOnly, BankOdds.FullDetails],
        },
        Attack("one card drained through gift cards") with
        {
            MinutesApart = (2, 60),
            Amount = (40, 250),
            Shares = Everything,
            Lacks = Shipping,
            GiftCardChance = 1,
        },
        Takeover("one hijacked account emptied in an evening") with
        {
            Payments = (5, 8),
            MinutesApart = (3, 45),
            Amount = (80, 600),
            MayChange = [Mailbox, Phone],
            Shares = Everything,
        },
        Attack("amount lowered until the bank accepts") with
        {
            Payments = (5, 6),
            MinutesApart = (1, 6),
            Amount = (500, 1_500),
            AmountFactors = [1, 0.7, 0.5, 0.35, 0.25, 0.15],
            Shares = Everything,
            Banks = [BankOdds.FullDetails with { Decline = 1 }, BankOdds.CardOnly with { Decline = 1 }],
            LastBank = BankOdds.FullDetails with { Decline = 0 },
        },
        CardTesting("generated numbers of a foreign bank at ordinary amounts") with
        {
            MinutesApart = (0.5, 15),
            Amount = (30, 120),
            Foreign = [PaymentCard],
            Shares = Bin,
        },
        Attack("one phone number for the courier") with
        {
            MinutesApart = (10, 1_000),
            Shares = Phone,
            MayShare = [Shipping, Network, DeviceId],
        },
        Attack("drop address written differently each time") with
        {
            MinutesApart = (20, 1_000),
            Shares = Shipping,
            MayShare = [Phone, Bin],
            RespellChance = 1,
        },
    ];
}
