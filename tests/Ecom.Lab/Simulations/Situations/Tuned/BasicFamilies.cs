using Ecom.Cli.Simulator;
using static Ecom.Lab.Simulations.Situations.AccountAge;
using static Ecom.Lab.Simulations.Situations.Details;
using static Ecom.Lab.Simulations.Situations.Family;

namespace Ecom.Lab.Simulations.Situations.Tuned;

/// <summary>The most common kinds of customers and attacks.</summary>
internal static class BasicFamilies
{
    public static IReadOnlyList<Family> Customers { get; } =
    [
        Genuine("new customer at home") with { Accounts = [Guest, New], Foreign = [None] },
        Genuine("new customer in another country") with { Accounts = [Guest, New], Foreign = [Everything] },
        Genuine("Briton abroad with a British card") with { Foreign = [Ip, Ip, Ip | Shipping], Changes = Ip },
        Genuine("regular, gift at home") with { Accounts = [Regular], Changes = Shipping },
        Genuine("regular, gift abroad") with { Accounts = [Regular], Changes = Shipping, Foreign = [Shipping] },
        Genuine("new customer, gift to Ireland") with { Accounts = [New], Foreign = [Shipping], Countries = ["IE"] },
        Genuine("family on one tablet") with
        {
            Payments = (3, 6),
            MinutesApart = (20, 1_500),
            Amount = (15, 200),
            Shares = Computer | Home,
            MayShare = [PaymentCard, Phone],
        },
        Genuine("new customers of one office or phone network") with
        {
            Payments = (8, 30),
            MinutesApart = (3, 60),
            Amount = (15, 150),
            Accounts = [New],
            Shares = Ip,
        },
        Genuine("customers on the tablet in the shop") with
        {
            Payments = (4, 12),
            MinutesApart = (15, 60),
            StartHour = (9, 11),
            Amount = (15, 200),
            Foreign = [None],
            Changes = Computer,
            Shares = Computer,
            Before = Scene.MayBeKnown,
        },
        Genuine("customers of one parcel locker") with
        {
            Payments = (5, 15),
            MinutesApart = (120, 900),
            Amount = (15, 200),
            Foreign = [None],
            Changes = Shipping,
            Shares = Shipping,
            Before = Scene.MayBeKnown,
        },
        Genuine("regular who travels") with { Accounts = [Regular], Changes = Ip, Foreign = [Ip] },
        Genuine("regular behind a VPN") with { Accounts = [Regular], Foreign = [Ip], Countries = ["NL", "DE", "US"] },
        Genuine("regular with a new phone and card") with { Accounts = [Regular], Changes = DeviceId | PaymentCard },
        Genuine("regular who returns half") with
        {
            Accounts = [Regular],
            Shares = Everything,
            Before = scene => scene.AddRefunds(0.5),
        },
        Genuine("regular buys a laptop") with { Accounts = [Regular], Amount = (800, 1_500) },
        Genuine("new customer buys a television") with { Accounts = [Guest, New], Amount = (600, 1_500) },
        Genuine("card code mistyped") with
        {
            Payments = (2, 4),
            MinutesApart = (0.4, 3),
            IsOneOrder = true,
            Shares = Everything,
            Banks = [BankOdds.Cardholder with { WrongCode = 1, Decline = 1 }],
            LastBank = BankOdds.Cardholder,
        },
        Genuine("sale with hundreds of customers an hour") with
        {
            Payments = 20,
            MinutesApart = (0.1, 0.4),
            Amount = (8, 100),
            Foreign = [None],
            Before = scene => scene.AddCrowd((80, 200), minutes: 30, BankOdds.Cardholder),
        },
        Genuine("bank out of order for minutes") with
        {
            Payments = 20,
            MinutesApart = (0.1, 0.4),
            Amount = (20, 100),
            Foreign = [None],
            Banks = [BankOdds.Cardholder with { Decline = 0.7 }],
            Before = scene => scene.AddCrowd((80, 200), minutes: 30, BankOdds.Cardholder),
        },
    ];

    public static IReadOnlyList<Family> Attacks { get; } =
    [
        CardTesting("many cards on one device") with { Shares = Login | Computer | Home },
        CardTesting("cards tested, each from another place") with
        {
            Payments = (30, 60),
            MinutesApart = (0.1, 0.5),
            Amount = (1, 10),
            Foreign = [None, Everything],
            Before = scene => scene.AddCrowd((5, 100), minutes: 60, BankOdds.Cardholder),
        },
        Takeover("account taken over from abroad") with
        {
            Payments = 1,
            Amount = (400, 900),
            Foreign = [Ip | Shipping],
        },
        Takeover("account taken over through a British proxy") with
        {
            Payments = 1,
            Amount = (250, 600),
            Foreign = [None],
        },
        Attack("stolen card, connection abroad") with { Payments = 1, Amount = (150, 600), Foreign = [Ip] },
        Attack("stolen British card, British proxy") with { Payments = 1, Amount = (600, 1_200), Foreign = [None] },
        Attack("accounts on one device") with
        {
            MinutesApart = (2, 25),
            Accounts = [New],
            Changes = None,
            Shares = Computer,
            MayShare = [PaymentCard],
        },
        Attack("stolen cards, goods to one address") with { MinutesApart = (10, 400), Shares = Shipping },
        Attack("customer with chargebacks this month") with
        {
            Payments = 1,
            Accounts = [Regular],
            Changes = None,
            Shares = Everything,
            Banks = [BankOdds.Cardholder],
            Before = scene => scene.AddFraud((1, 25)),
        },
        Attack("known stolen card, new account") with
        {
            Payments = 1,
            Shares = PaymentCard,
            Before = scene => scene.AddFraud((1, 12)),
        },
        Attack("known device, new account and card") with
        {
            Payments = 1,
            Shares = DeviceId,
            Before = scene => scene.AddFraud((1, 12)),
        },
        Attack("customer whose orders were all refunded") with
        {
            Payments = 1,
            Accounts = [Regular],
            Changes = None,
            Shares = Everything,
            Banks = [BankOdds.Cardholder],
            Integrations = [new()],
            Before = scene => scene.AddRefunds(1),
        },
        Attack("gift card at night, throw-away e-mail") with
        {
            Payments = 1,
            StartHour = (1, 5),
            Amount = (300, 600),
            Changes = None,
            GiftCardChance = 1,
            DisposableMailChance = 1,
        },
    ];
}
