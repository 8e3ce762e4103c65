namespace Ecom.Simulator.Situations;

/// <summary>The fraud scenarios.</summary>
internal static class Attacks
{
    private static readonly string[] _abroad = ["US", "BR", "RO", "VN", "NG", "TR", "ID"];

    public static IReadOnlyList<(string Name, Action<Scene> Play)> All { get; } =
    [
        ("many cards on one device", CardsOnOneDevice),
        ("cards tested, each from another place", CardsFromEverywhere),
        ("account taken over from abroad", scene => Takeover(scene, scene.Random.Pick(_abroad), 600)),
        ("account taken over through a British proxy", scene => Takeover(scene, "GB", 300)),
        ("stolen card, connection abroad", scene => Stolen(scene, scene.Random.Pick(_abroad), 200)),
        ("stolen British card, British proxy", scene => Stolen(scene, "GB", 800)),
        ("accounts on one device", AccountsOnOneDevice),
        ("stolen cards, goods to one address", DropAddress),
        ("customer with chargebacks this month", KnownCustomer),
        ("known stolen card, new account", scene => KnownBy(scene, (known, next) => next with { Card = known.Card })),
        ("known device, new account and card", scene =>
            KnownBy(scene, (known, next) => next with { DeviceId = known.DeviceId })),
        ("customer whose orders were all refunded", RefundedCustomer),
        ("gift card at night, throw-away e-mail", GiftCard),
    ];

    private static void CardsOnOneDevice(Scene scene)
    {
        var tester = scene.NewShopper();
        for (var cards = scene.Random.Int(8, 41); cards > 0; cards--)
        {
            scene.Pay(tester with { Card = scene.NewCard() }, scene.AmountNear(12), succeeds: scene.Random.Chance(0.3));
            scene.Wait(0.1, 1.5);
        }
    }

    // The bank declines most attempts, while normal sales continue.
    private static void CardsFromEverywhere(Scene scene)
    {
        var (isGuest, amount) = (scene.Random.Chance(0.5), scene.Random.Uniform(1, 10));
        scene.AddBackgroundPayments(scene.Random.Int(5, 100));
        for (var cards = scene.Random.Int(40, 121); cards > 0; cards--)
        {
            var country = scene.Random.Pick(_abroad);
            var bot = scene.NewShopper(scene.Random.Chance(0.5) ? "GB" : country);
            scene.Pay(
                isGuest ? bot with { CustomerId = null } : bot,
                scene.AmountNear(amount),
                succeeds: scene.Random.Chance(0.2));
            scene.Wait(0.05, 0.6);
        }
    }

    private static void Takeover(Scene scene, string from, double amount)
    {
        var victim = scene.Regular();
        scene.Pay(
            victim with
            {
                DeviceId = scene.NewDevice(),
                Ip = scene.NewIp(),
                IpCountry = from,
                ShippingCountry = from,
                ShippingAddress = scene.NewAddress(),
            },
            scene.AmountNear(amount));
    }

    private static void Stolen(Scene scene, string from, double amount) => scene.Pay(
        scene.NewShopper() with { IpCountry = from, ShippingAddress = scene.NewAddress() }, scene.AmountNear(amount));

    private static void AccountsOnOneDevice(Scene scene)
    {
        var (device, ip, card) = (scene.NewDevice(), scene.NewIp(), scene.NewCard());
        for (var accounts = scene.Random.Int(6, 13); accounts > 0; accounts--)
        {
            card = scene.Random.Chance(0.5) ? scene.NewCard() : card;
            scene.Pay(scene.NewShopper() with { DeviceId = device, Ip = ip, Card = card }, scene.AmountNear(80));
            scene.Wait(2, 25);
        }
    }

    private static void DropAddress(Scene scene)
    {
        var address = scene.NewAddress();
        for (var cards = scene.Random.Int(4, 9); cards > 0; cards--)
        {
            scene.Pay(scene.NewShopper() with { ShippingAddress = address }, scene.AmountNear(550));
            scene.Wait(10, 400);
        }
    }

    private static void KnownCustomer(Scene scene)
    {
        var customer = scene.Regular();
        for (var disputes = scene.Random.Int(1, 4); disputes > 0; disputes--)
        {
            var known = scene.Random.Uniform(0, 20);
            scene.PayBefore(customer, known + scene.Random.Uniform(5, 40), fraudKnownBefore: known);
        }

        scene.Pay(customer, scene.AmountNear(60));
    }

    private static void KnownBy(Scene scene, Func<Shopper, Shopper, Shopper> sharing)
    {
        var known = scene.NewShopper();
        scene.PayBefore(known, scene.Random.Uniform(5, 25), fraudKnownBefore: scene.Random.Uniform(0, 5));
        scene.Pay(sharing(known, scene.NewShopper()), scene.AmountNear(60));
    }

    private static void RefundedCustomer(Scene scene)
    {
        var customer = scene.Regular();
        scene.RefundOrders(customer, share: 1);
        scene.Pay(customer, scene.AmountNear(60));
    }

    private static void GiftCard(Scene scene)
    {
        scene.GoTo(1, 5);
        var thief = scene.NewShopper();
        scene.Pay(thief with { Email = $"{scene.Random.Hex(8)}@mailinator.com" }, scene.AmountNear(400));
    }
}
