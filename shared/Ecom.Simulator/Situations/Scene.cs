namespace Ecom.Simulator.Situations;

/// <summary>One variation of a situation: people are invented and pay, and time goes on.</summary>
internal sealed class Scene
{
    private const double UsualAmount = 45;

    // All situations happen within one week; what the shop knows before them ends with the day before it.
    private static readonly DateTimeOffset _monday = new(2026, 5, 18, 0, 0, 0, TimeSpan.Zero);

    private static readonly string[] _domains =
        ["gmail.com", "gmail.com", "gmail.com", "outlook.com", "outlook.com", "icloud.com", "btinternet.com"];

    private readonly List<StagedPayment> _payments = [];
    private readonly string _id;

    /// <param name="seed">Seed of the run.</param>
    /// <param name="name">What is played.</param>
    /// <param name="variation">Number of the variation.</param>
    public Scene(int seed, string name, int variation)
    {
        Dice = new Dice(seed, name, variation);
        _id = Dice.Hex(10);
        Now = _monday.AddDays(Dice.Int(0, 7)).AddHours(Dice.Uniform(7.5, 22.5));
    }

    public Dice Dice { get; }

    /// <summary>The time that the next payment is tried.</summary>
    public DateTimeOffset Now { get; private set; }

    /// <summary>All payments in the order of time.</summary>
    public IReadOnlyList<StagedPayment> Payments => [.. _payments.OrderBy(payment => payment.At)];

    /// <summary>Somebody with everything of their own, at home in a country.</summary>
    public Shopper NewShopper(string country = "GB")
    {
        var (id, home) = (Dice.Hex(12), $"home {Dice.Hex(12)}");
        return new Shopper
        {
            CustomerId = $"c-{id}",
            Email = $"{id}@{Dice.Pick(_domains)}",
            DeviceId = NewDevice(),
            Ip = NewIp(),
            IpCountry = country,
            Card = NewCard(),
            CardCountry = country,
            BillingCountry = country,
            BillingAddress = home,
            ShippingCountry = country,
            ShippingAddress = home,
        };
    }

    /// <summary>The same who has bought here for months.</summary>
    public Shopper Regular(string country = "GB")
    {
        var shopper = NewShopper(country);
        for (var orders = Dice.Int(4, 16); orders > 0; orders--)
        {
            PayBefore(shopper, Dice.Uniform(3, 300));
        }

        return shopper;
    }

    /// <summary>A new customer or a regular one.</summary>
    public Shopper Anybody(string country = "GB") => Dice.Chance(0.5) ? NewShopper(country) : Regular(country);

    public string NewDevice() => $"d-{Dice.Hex(12)}";

    public string NewCard() => $"card-{Dice.Hex(14)}";

    public string NewAddress() => $"address {Dice.Hex(12)}";

    // A private range: nobody's address.
    public string NewIp() => $"10.{Dice.Int(0, 256)}.{Dice.Int(0, 256)}.{Dice.Int(1, 255)}";

    /// <summary>An amount around one, in minor units.</summary>
    public long About(double amount) => (long)(100 * Dice.LogNormal(amount, 0.25));

    /// <summary>Lets time go by.</summary>
    public void Wait(double fromMinutes, double toMinutes) =>
        Now = Now.AddMinutes(Dice.Uniform(fromMinutes, toMinutes));

    /// <summary>Goes to an hour of the day.</summary>
    public void GoTo(double fromHour, double toHour) =>
        Now = new DateTimeOffset(Now.Date, TimeSpan.Zero).AddHours(Dice.Uniform(fromHour, toHour));

    /// <summary>Somebody pays now.</summary>
    /// <param name="shopper">Who.</param>
    /// <param name="amount">Minor units.</param>
    /// <param name="succeeds">What the bank says if it is asked.</param>
    /// <param name="isJudged">Whether the situation is about it.</param>
    public void Pay(Shopper shopper, long amount, bool succeeds = true, bool isJudged = true) =>
        _payments.Add(Payment(shopper, Now, amount) with { Succeeds = succeeds, IsJudged = isJudged });

    /// <summary>Somebody paid before the week of the situations.</summary>
    /// <param name="shopper">Who.</param>
    /// <param name="daysBefore">How long before it.</param>
    /// <param name="succeeds">What the bank said.</param>
    /// <param name="fraudKnownBefore">Days before the week when it became known as fraud; null if it did not.</param>
    public void PayBefore(
        Shopper shopper, double daysBefore, bool succeeds = true, double? fraudKnownBefore = null)
    {
        var at = _monday.AddDays(-daysBefore);
        _payments.Add(Payment(shopper, at, About(UsualAmount)) with
        {
            Succeeds = succeeds,
            IsJudged = false,
            FraudKnownAt = fraudKnownBefore is { } days ? _monday.AddDays(-days) : null,
        });
    }

    /// <summary>Somebody sent goods back before the week of the situations.</summary>
    /// <param name="shopper">Who.</param>
    /// <param name="share">Of how many orders.</param>
    public void SendBack(Shopper shopper, double share)
    {
        for (var at = 0; at < _payments.Count; at++)
        {
            if (_payments[at] is { Succeeds: true } payment && payment.Shopper == shopper && Dice.Chance(share))
            {
                var back = payment.At.AddDays(Dice.Uniform(1, 20));
                _payments[at] = payment with { RefundedAt = back < _monday ? back : _monday };
            }
        }
    }

    /// <summary>An ordinary day goes on meanwhile: others pay, a few are refused by their banks.</summary>
    /// <param name="payments">How many within the hour before now.</param>
    public void PayAround(int payments)
    {
        for (; payments > 0; payments--)
        {
            _payments.Add(Payment(NewShopper(), Now.AddMinutes(-Dice.Uniform(0, 60)), About(UsualAmount)) with
            {
                Succeeds = !Dice.Chance(0.04),
                IsJudged = false,
            });
        }
    }

    private StagedPayment Payment(Shopper shopper, DateTimeOffset at, long amount) => new()
    {
        PaymentId = $"p-{_id}-{_payments.Count + 1}",
        At = at,
        Shopper = shopper,
        Amount = amount,
    };
}
