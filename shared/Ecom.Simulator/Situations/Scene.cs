namespace Ecom.Simulator.Situations;

/// <summary>Builds one variation of a situation by generating shoppers and payments over time.</summary>
internal sealed class Scene
{
    private const double UsualAmount = 45;

    // All situations happen within one week. The shop's prior history ends before that week.
    private static readonly DateTimeOffset _monday = new(2026, 5, 18, 0, 0, 0, TimeSpan.Zero);

    private static readonly string[] _domains =
        ["gmail.com", "gmail.com", "gmail.com", "outlook.com", "outlook.com", "icloud.com", "btinternet.com"];

    private readonly List<StagedPayment> _payments = [];
    private readonly string _id;

    /// <param name="seed">Seed of the run.</param>
    /// <param name="name">The name of the situation.</param>
    /// <param name="variation">Number of the variation.</param>
    public Scene(int seed, string name, int variation)
    {
        Random = new RandomStream(seed, name, variation);
        _id = Random.Hex(10);
        Now = _monday.AddDays(Random.Int(0, 7)).AddHours(Random.Uniform(7.5, 22.5));
    }

    public RandomStream Random { get; }

    /// <summary>The time of the next payment attempt.</summary>
    public DateTimeOffset Now { get; private set; }

    /// <summary>All payments, in chronological order.</summary>
    public IReadOnlyList<StagedPayment> Payments => [.. _payments.OrderBy(payment => payment.At)];

    /// <summary>Creates a shopper in a country, with a unique device, card and address.</summary>
    public Shopper NewShopper(string country = "GB")
    {
        var (id, home) = (Random.Hex(12), $"home {Random.Hex(12)}");
        return new Shopper
        {
            CustomerId = $"c-{id}",
            Email = $"{id}@{Random.Pick(_domains)}",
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

    /// <summary>Creates a shopper with several months of order history.</summary>
    public Shopper Regular(string country = "GB")
    {
        var shopper = NewShopper(country);
        for (var orders = Random.Int(4, 16); orders > 0; orders--)
        {
            PayBefore(shopper, Random.Uniform(3, 300));
        }

        return shopper;
    }

    /// <summary>A new customer or a regular one.</summary>
    public Shopper AnyShopper(string country = "GB") => Random.Chance(0.5) ? NewShopper(country) : Regular(country);

    public string NewDevice() => $"d-{Random.Hex(12)}";

    public string NewCard() => $"card-{Random.Hex(14)}";

    public string NewAddress() => $"address {Random.Hex(12)}";

    // A private address range.
    public string NewIp() => $"10.{Random.Int(0, 256)}.{Random.Int(0, 256)}.{Random.Int(1, 255)}";

    /// <summary>Returns a random amount, in minor units, near the given amount in major units.</summary>
    public long AmountNear(double amount) => (long)(100 * Random.LogNormal(amount, 0.25));

    /// <summary>Advances the time by a random number of minutes.</summary>
    public void Wait(double fromMinutes, double toMinutes) =>
        Now = Now.AddMinutes(Random.Uniform(fromMinutes, toMinutes));

    /// <summary>Sets the time to a random hour of the current day within a range.</summary>
    public void GoTo(double fromHour, double toHour) =>
        Now = new DateTimeOffset(Now.Date, TimeSpan.Zero).AddHours(Random.Uniform(fromHour, toHour));

    /// <summary>Adds a payment at the current time.</summary>
    /// <param name="shopper">The payer.</param>
    /// <param name="amount">Minor units.</param>
    /// <param name="succeeds">Whether the bank would authorise the payment.</param>
    /// <param name="isEvaluated">Whether the payment counts in the evaluation.</param>
    public void Pay(Shopper shopper, long amount, bool succeeds = true, bool isEvaluated = true) =>
        _payments.Add(Payment(shopper, Now, amount) with { Succeeds = succeeds, IsEvaluated = isEvaluated });

    /// <summary>Adds a payment before the week of the situations.</summary>
    /// <param name="shopper">The payer.</param>
    /// <param name="daysBefore">The number of days before that week.</param>
    /// <param name="succeeds">Whether the bank authorised the payment.</param>
    /// <param name="fraudKnownBefore">Days before the week when it became known as fraud; null if it did not.</param>
    public void PayBefore(
        Shopper shopper, double daysBefore, bool succeeds = true, double? fraudKnownBefore = null)
    {
        var at = _monday.AddDays(-daysBefore);
        _payments.Add(Payment(shopper, at, AmountNear(UsualAmount)) with
        {
            Succeeds = succeeds,
            IsEvaluated = false,
            FraudKnownAt = fraudKnownBefore is { } days ? _monday.AddDays(-days) : null,
        });
    }

    /// <summary>Refunds some of a shopper's orders before the week of the situations.</summary>
    /// <param name="shopper">The shopper.</param>
    /// <param name="share">The probability that each order is refunded.</param>
    public void RefundOrders(Shopper shopper, double share)
    {
        for (var at = 0; at < _payments.Count; at++)
        {
            if (_payments[at] is { Succeeds: true } payment && payment.Shopper == shopper && Random.Chance(share))
            {
                var back = payment.At.AddDays(Random.Uniform(1, 20));
                _payments[at] = payment with { RefundedAt = back < _monday ? back : _monday };
            }
        }
    }

    /// <summary>Adds background payments by other shoppers, a few of which are declined.</summary>
    /// <param name="payments">The number of payments within the past hour.</param>
    public void AddBackgroundPayments(int payments)
    {
        for (; payments > 0; payments--)
        {
            _payments.Add(Payment(NewShopper(), Now.AddMinutes(-Random.Uniform(0, 60)), AmountNear(UsualAmount)) with
            {
                Succeeds = !Random.Chance(0.04),
                IsEvaluated = false,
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
