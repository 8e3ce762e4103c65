using Ecom.Cli.Simulator;
using static Ecom.Lab.Simulations.Situations.AccountAge;
using static Ecom.Lab.Simulations.Situations.Details;
using static Ecom.Lab.Simulations.Situations.Family;

namespace Ecom.Lab.Simulations.Situations.Tuned;

/// <summary>The half of the split families that may be used to choose rules and settings.</summary>
internal static class TunedFamilies
{
    public static IReadOnlyList<Family> Customers { get; } =
    [
        Genuine("tradesperson orders daily to building sites") with
        {
            Payments = (5, 12),
            MinutesApart = (200, 2_000),
            Changes = Shipping | Ip,
            Accounts = [New, Regular],
            Shares = Login | DeviceId | PaymentCard | Billing,
            Before = Scene.MayBeKnown,
        },
        Genuine("passcode does not arrive at first") with
        {
            Payments = (2, 3),
            MinutesApart = (2, 10),
            IsOneOrder = true,
            Shares = Everything,
            Banks = [BankOdds.Cardholder with { FailedChallenge = 1 }],
            LastBank = BankOdds.Cardholder,
            Integrations = [new() { ChallengeShare = 1 }, new() { ChallengeShare = 1, AssessesBeforeBank = true }],
        },
        Genuine("limited release at midnight") with
        {
            Payments = (12, 25),
            MinutesApart = (0.03, 0.3),
            StartHour = (24, 24.1),
            Amount = (90, 350),
            Foreign = [None],
            Banks = [BankOdds.Cardholder with { Decline = 0.1 }],
        },
        Genuine("employer buys gift cards for staff") with
        {
            Payments = (2, 6),
            MinutesApart = (2, 30),
            StartHour = (9, 17),
            Amount = (20, 150),
            Shares = Everything,
            GiftCardChance = 1,
        },
        Genuine("Christmas presents to several addresses") with
        {
            Payments = (3, 7),
            MinutesApart = (3, 60),
            Amount = (15, 150),
            Changes = Shipping,
            Shares = Everything & ~Shipping,
        },
        Genuine("player buys small top-ups in one evening") with
        {
            Payments = (4, 10),
            MinutesApart = (4, 40),
            StartHour = (17, 25),
            Amount = (2, 15),
            Shares = Everything,
            Lacks = Shipping,
            PrepaidChance = 0.3,
        },
        Genuine("colleagues have parcels sent to the office") with
        {
            Payments = (4, 12),
            MinutesApart = (90, 1_200),
            Amount = (15, 200),
            Changes = Shipping | Ip,
            Shares = Shipping,
            MayShare = [Ip],
            Before = Scene.MayBeKnown,
        },
        Genuine("customer tries other cards after a decline") with
        {
            Payments = (2, 4),
            MinutesApart = (0.7, 5),
            IsOneOrder = true,
            Shares = Login | Computer | Home,
            Banks = [BankOdds.Cardholder with { Decline = 1 }],
            LastBank = BankOdds.Cardholder,
        },
        Genuine("private browser, e-mail alias and VPN") with
        {
            Payments = (2, 5),
            MinutesApart = (1_000, 10_000),
            Accounts = [Guest],
            Foreign = [None, Ip],
            Shares = PaymentCard | Home | Phone,
            MayShare = [Mailbox],
            RespellChance = 0.5,
            DisposableMailChance = 0.2,
        },
        Genuine("subscriptions renewed in a nightly batch") with
        {
            Payments = (10, 25),
            MinutesApart = (0.02, 0.2),
            StartHour = (1, 4),
            Amount = (6, 50),
            Accounts = [Recent, Regular],
            Foreign = [None],
            Lacks = Computer,
            Banks = [BankOdds.Cardholder with { Decline = 0.15, WrongCode = 0 }],
        },
        Genuine("parent's card used by children at university") with
        {
            Payments = (2, 4),
            MinutesApart = (200, 5_000),
            Shares = PaymentCard | Billing,
        },
        Genuine("customer has moved, and the bank has the old address") with
        {
            Payments = (1, 3),
            MinutesApart = (600, 5_000),
            Changes = Home | Ip,
            Shares = Everything,
            Banks = [BankOdds.Cardholder with { WrongAddress = 1 }],
        },
    ];

    public static IReadOnlyList<Family> Attacks { get; } =
    [
        Attack("one stolen card in many accounts") with
        {
            Shares = PaymentCard | Billing,
            MayShare = [DeviceId, Network, Shipping],
        },
        CardTesting("card testing from one hosting network") with
        {
            MinutesApart = (0.2, 10),
            Shares = Network,
            MayShare = [Bin, Home],
        },
        CardTesting("cards tested in an old account") with
        {
            Accounts = [Regular, Dormant],
            Changes = Computer | PaymentCard,
            Shares = Login | Home,
            MayShare = [DeviceId, Ip],
        },
        Attack("fake seller fulfils orders with stolen cards") with
        {
            MinutesApart = (30, 600),
            Amount = (40, 300),
            Shares = Computer,
            MayShare = [Mailbox, Phone],
        },
        Attack("account aged with small orders, then stolen cards") with
        {
            Amount = (150, 900),
            Accounts = [Recent],
            Changes = PaymentCard | Billing,
            Shares = Login | Computer | Shipping,
        },
        Takeover("hijacked accounts redirected to one mailbox") with
        {
            Changes = Computer | Shipping | Mailbox | Phone,
            Shares = Mailbox,
            MayShare = [Phone, Network],
            RespellChance = 1,
        },
        Attack("aliases of one mailbox with stolen cards") with
        {
            MinutesApart = (10, 1_000),
            Shares = Mailbox,
            MayShare = [Phone, Network],
            RespellChance = 1,
        },
        Attack("parcel mules used in turn") with
        {
            Payments = (8, 16),
            Amount = (120, 800),
            Shares = Shipping | Phone,
            MayShare = [DeviceId, Mailbox],
            Rotation = (2, 3),
        },
        Takeover("stuffed credentials, gift cards on saved cards") with
        {
            MinutesApart = (1, 40),
            Amount = (40, 250),
            Shares = Network,
            MayShare = [DeviceId, Host],
            Lacks = Shipping,
            GiftCardChance = 1,
        },
        Attack("emulator farm buys download codes") with
        {
            MinutesApart = (1, 30),
            Amount = (15, 90),
            Shares = Ip,
            MayShare = [Bin],
            Lacks = Shipping,
            GiftCardChance = 0.5,
        },
        Attack("phished cards that pass 3-D Secure") with
        {
            Amount = (150, 900),
            Shares = DeviceId | Shipping,
            MayShare = [Bin, Ip, Phone],
            Banks = [BankOdds.Phished],
        },
        Attack("telephone orders with stolen cards") with
        {
            MinutesApart = (60, 1_500),
            Amount = (150, 900),
            Shares = Phone | Shipping,
            MayShare = [Mailbox],
            Lacks = Computer,
        },
    ];
}
