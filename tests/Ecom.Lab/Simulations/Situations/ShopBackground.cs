using Ecom.Cli.Simulator;
using static Ecom.Lab.Simulations.Situations.Details;

namespace Ecom.Lab.Simulations.Situations;

/// <summary>The ordinary payments of an established shop, about fifty a day.</summary>
public static class ShopBackground
{
    private const int Days = 60;
    private const int PaymentsPerDay = 50;
    private const int MaxConcurrentPayments = 12;

    private static readonly Integration _integration = new() { ChallengeShare = 0.3 };
    private static readonly string[] _countries = ["US", "IE", "FR", "DE", "NL", "ES", "LT", "IN"];

    /// <summary>The end of the shop's history. Every situation starts on the following day.</summary>
    internal static DateTimeOffset End { get; } = new(2026, 5, 19, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Returns two months of payments by guests, regulars, households and colleagues.</summary>
    /// <param name="seed">The seed of the run.</param>
    /// <param name="connector">The connector that reports them, or null if the checkout does.</param>
    public static IEnumerable<StagedPayment> CreateHistory(int seed, Connector? connector = null)
    {
        var shop = connector?.Replace(_integration) ?? _integration;
        var (random, known) = (new RandomStream(seed, "background"), new List<Shopper>());
        Shopper[] places = [.. Enumerable.Range(0, 15).Select(_ => Shopper.Create(random, "GB"))];
        for (var index = 0; index < Days * PaymentsPerDay; index++)
        {
            var at = End.AddDays((index / PaymentsPerDay) - Days)
                .AddHours(random.Chance(0.05) ? random.Uniform(0, 7) : random.Uniform(7, 23.8));
            known.Add(NextCustomer(random, known));
            var payer = known[^1]
                .Take(Maybe(random, Ip, 0.4) | Maybe(random, Shipping, 0.1), Shopper.Create(random, "GB"))
                .Take(Maybe(random, Ip, 0.04) | Maybe(random, Shipping, 0.03), random.Pick(places));
            var payment = Pay(random, payer, at, BankOdds.Cardholder, shop);
            yield return payment with { BuysGiftCard = random.Chance(0.02) };
            if (!payment.Bank.Succeeded && random.Chance(0.7))
            {
                payer = payer.Take(Maybe(random, PaymentCard, 0.4), Shopper.Create(random, "GB"));
                var retry = Pay(random, payer, at.AddMinutes(1), BankOdds.Cardholder, shop);
                yield return retry with { OrderId = payment.OrderId, Amount = payment.Amount };
            }
        }
    }

    /// <summary>Returns the payments of other customers from an hour before a situation.</summary>
    /// <param name="situation">The payments of the situation, oldest first.</param>
    public static IEnumerable<StagedPayment> CreateConcurrent(IReadOnlyList<StagedPayment> situation)
    {
        var first = situation.First(payment => payment.IsEvaluated);
        var (random, from) = (new RandomStream(0, first.PaymentId), first.At.AddHours(-1));
        var shop = first.Integration.Fields is null ? _integration : first.Integration;
        var span = situation[^1].At - from;
        for (var left = Math.Min(MaxConcurrentPayments, (int)(span.TotalDays * PaymentsPerDay)); left > 0; left--)
        {
            var at = from + (span * random.Uniform());
            yield return Pay(random, NextCustomer(random, []), at, BankOdds.Cardholder, shop);
        }
    }

    /// <summary>Creates a payment of an ordinary amount.</summary>
    internal static StagedPayment Pay(
        RandomStream random, Shopper payer, DateTimeOffset at, BankOdds odds, Integration shop, Details lacks = None)
    {
        var (plain, challenged) = odds.Draw(random, payer.Issuer.Country);
        var canChallenge = (lacks & (DeviceId | CardNumber)) == None;
        var bank = canChallenge && random.Chance(shop.ChallengeShare) ? challenged : plain;
        if (!shop.SendsChecks || lacks.HasFlag(CardNumber))
        {
            bank = new BankResponse(bank.Succeeded, null, null, null);
            challenged = challenged with { AvsResult = null, CvcResult = null };
        }

        var id = random.Hex(14);
        return new StagedPayment
        {
            PaymentId = $"p-{id}",
            OrderId = $"o-{id}",
            At = at,
            Amount = 100 + (long)(100 * random.LogNormal(48, 0.8)),
            Shopper = payer,
            Integration = shop,
            Bank = bank,
            BankAfterStepUp = canChallenge ? challenged : null,
        };
    }

    // A customer is in the list once for each order, so frequent buyers are more likely to return.
    private static Shopper NextCustomer(RandomStream random, List<Shopper> known)
    {
        var person = Shopper.Create(random, "GB");
        if (known.Count > 500 && random.Chance(0.45))
        {
            return random.Pick(known).Take(Maybe(random, DeviceId, 0.15) | Maybe(random, PaymentCard, 0.08), person);
        }

        person = random.Chance(0.25) ? person with { CustomerId = null } : person;
        return known.Count > 0 && random.Chance(0.1)
            ? person.Take(
                Home | Ip | Maybe(random, DeviceId, 0.4) | Maybe(random, PaymentCard, 0.25), random.Pick(known))
            : person.Take(
                Maybe(random, Ip, 0.04) | Maybe(random, PaymentCard, 0.04) | Maybe(random, Everything, 0.04),
                Shopper.Create(random, random.Pick(_countries)));
    }

    private static Details Maybe(RandomStream random, Details details, double probability) =>
        random.Chance(probability) ? details : None;
}
