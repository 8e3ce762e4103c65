namespace Ecom.Simulator.Situations;

/// <summary>The scenarios of genuine customers, which a shop should not block.</summary>
internal static class GenuineSituations
{
    private static readonly string[] _neighbours = ["FR", "DE", "IE", "NL", "ES", "BE", "US"];
    private static readonly string[] _beaches = ["ES", "PT", "FR", "IT", "GR", "US", "TH"];

    public static IReadOnlyList<(string Name, Action<Scene> Play)> All { get; } =
    [
        ("new customer at home", scene => scene.Pay(scene.NewShopper(), scene.AmountNear(45))),
        ("new customer in another country", scene =>
            scene.Pay(scene.NewShopper(scene.Random.Pick(_neighbours)), scene.AmountNear(45))),
        ("Briton abroad with a British card", Abroad),
        ("regular, gift at home", scene =>
            scene.Pay(scene.Regular() with { ShippingAddress = scene.NewAddress() }, scene.AmountNear(45))),
        ("regular, gift abroad", scene => Gift(scene, scene.Regular(), "US", 55)),
        ("new customer, gift to Ireland", scene => Gift(scene, scene.NewShopper(), "IE", 45)),
        ("family on one tablet", Family),
        ("new customers of one office or phone network", Office),
        ("customers on the tablet in the shop", ShopTablet),
        ("customers of one parcel locker", ParcelLocker),
        ("regular who travels", scene =>
            scene.Pay(From(scene, scene.Regular(), scene.Random.Pick(_beaches)), scene.AmountNear(45))),
        ("regular behind a VPN", scene =>
            scene.Pay(From(scene, scene.Regular(), scene.Random.Pick(_neighbours)), scene.AmountNear(45))),
        ("regular with a new phone and card", scene => scene.Pay(
            scene.Regular() with { DeviceId = scene.NewDevice(), Card = scene.NewCard() }, scene.AmountNear(45))),
        ("regular who returns half", ReturnsOrders),
        ("regular buys a laptop", scene => scene.Pay(scene.Regular(), scene.AmountNear(900))),
        ("new customer buys a television", scene => scene.Pay(scene.NewShopper(), scene.AmountNear(1_200))),
        ("card code mistyped", Mistyped),
        ("sale with hundreds of customers an hour", scene => Rush(scene, 0.05)),
        ("bank out of order for minutes", scene => Rush(scene, 0.7)),
    ];

    private static Shopper From(Scene scene, Shopper shopper, string country) =>
        shopper with { Ip = scene.NewIp(), IpCountry = country };

    private static void Gift(Scene scene, Shopper shopper, string country, double amount) => scene.Pay(
        shopper with { ShippingCountry = country, ShippingAddress = scene.NewAddress() }, scene.AmountNear(amount));

    private static void Abroad(Scene scene)
    {
        var country = scene.Random.Pick(_beaches);
        var shopper = From(scene, scene.AnyShopper(), country);
        scene.Pay(
            scene.Random.Chance(0.3)
                ? shopper with { ShippingCountry = country, ShippingAddress = scene.NewAddress() }
                : shopper,
            scene.AmountNear(45));
    }

    private static void ReturnsOrders(Scene scene)
    {
        var shopper = scene.Regular();
        scene.RefundOrders(shopper, share: 0.5);
        scene.Pay(shopper, scene.AmountNear(45));
    }

    private static void Family(Scene scene)
    {
        var first = scene.AnyShopper();
        scene.Pay(first, scene.AmountNear(35));
        for (var others = scene.Random.Int(2, 6); others > 0; others--)
        {
            scene.Wait(5, scene.Random.Chance(0.5) ? 120 : 2_000);
            var member = scene.NewShopper();
            scene.Pay(
                member with
                {
                    DeviceId = first.DeviceId,
                    Ip = first.Ip,
                    Card = scene.Random.Chance(0.4) ? first.Card : member.Card,
                    BillingAddress = first.BillingAddress,
                    ShippingAddress = first.ShippingAddress,
                },
                scene.AmountNear(35));
        }
    }

    private static void Office(Scene scene)
    {
        var (ip, people, hours) = (scene.NewIp(), scene.Random.Int(8, 41), scene.Random.Uniform(1.5, 10));
        for (var person = 0; person < people; person++)
        {
            scene.Pay(scene.NewShopper() with { Ip = ip }, scene.AmountNear(40));
            scene.Wait(0, 120 * hours / people);
        }
    }

    private static void ShopTablet(Scene scene)
    {
        scene.GoTo(9, 11);
        var (device, ip) = (scene.NewDevice(), scene.NewIp());
        for (var customers = scene.Random.Int(4, 13); customers > 0; customers--)
        {
            scene.Pay(scene.AnyShopper() with { DeviceId = device, Ip = ip }, scene.AmountNear(40));
            scene.Wait(5, 70);
        }
    }

    private static void ParcelLocker(Scene scene)
    {
        var locker = scene.NewAddress();
        for (var customers = scene.Random.Int(5, 16); customers > 0; customers--)
        {
            scene.Pay(scene.AnyShopper() with { ShippingAddress = locker }, scene.AmountNear(45));
            scene.Wait(20, 900);
        }
    }

    private static void Mistyped(Scene scene)
    {
        var (shopper, amount) = (scene.AnyShopper(), scene.AmountNear(45));
        for (var mistakes = scene.Random.Int(2, 4); mistakes > 0; mistakes--)
        {
            scene.Pay(shopper, amount, succeeds: false);
            scene.Wait(0.4, 3);
        }

        scene.Pay(shopper, amount);
    }

    // The payments include vouchers and small items. Only the last ones are evaluated.
    private static void Rush(Scene scene, double declineRate)
    {
        const int Evaluated = 40;
        var rate = scene.Random.Uniform(150, 600);
        scene.AddBackgroundPayments((int)rate);
        for (var payment = scene.Random.Int(60, 120); payment > 0; payment--)
        {
            scene.Wait(0, 120 / rate);
            scene.Pay(
                scene.AnyShopper(),
                scene.AmountNear(scene.Random.Chance(0.3) ? 8 : 40),
                succeeds: !scene.Random.Chance(declineRate),
                isEvaluated: payment <= Evaluated);
        }
    }
}
