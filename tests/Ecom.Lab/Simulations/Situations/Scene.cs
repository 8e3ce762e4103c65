using Ecom.Cli.Simulator;

namespace Ecom.Lab.Simulations.Situations;

/// <summary>Draws the traits of one situation of a family, and generates its payments.</summary>
internal sealed class Scene
{
    private readonly List<StagedPayment> _payments = [];
    private readonly List<Shopper> _firstPayers = [];
    private readonly Family _family;
    private readonly Integration _integration;
    private readonly AccountAge _age;
    private readonly Details _foreign;
    private readonly Details _changes;
    private readonly Details _shares;
    private readonly int _rotation;
    private readonly bool _isPrepaid;
    private readonly bool _isDisposable;
    private readonly double _amount;
    private readonly DateTimeOffset _start;
    private int _payers;

    public Scene(Family family, int seed, int variation)
    {
        var random = new RandomStream(seed, family.Name, variation);
        Details AddSome(Details certain, Details[] possible) =>
            possible.Where(_ => random.Chance(1 / 3.0)).Aggregate(certain, (all, one) => all | one);

        (_family, Random) = (family, random);
        _integration = family.Integrations is null ? Integration.Draw(random) : random.Pick(family.Integrations);
        _integration = family.Connector?.Replace(_integration) ?? _integration;
        _age = random.Pick(family.Accounts);
        _foreign = random.Pick(family.Foreign);
        _changes = AddSome(family.Changes, family.MayChange);
        _shares = AddSome(family.Shares, family.MayShare);
        _rotation = (int)Math.Round(family.Rotation.Draw(random));
        _isPrepaid = random.Chance(family.PrepaidChance);
        _isDisposable = random.Chance(family.DisposableMailChance);
        _amount = family.Amount.Draw(random);
        _start = ShopBackground.End.AddHours(random.Uniform(family.StartHour.Min, family.StartHour.Max) % 24);
    }

    public RandomStream Random { get; }

    public IReadOnlyList<StagedPayment> Play()
    {
        _family.Before?.Invoke(this);
        var count = (int)Math.Round(_family.Payments.Draw(Random));
        var (minutes, bank) = (_family.MinutesApart.Draw(Random), Random.Pick(_family.Banks));
        var (respells, buysGiftCards) = (Random.Chance(_family.RespellChance), Random.Chance(_family.GiftCardChance));
        var (at, order) = (_start, $"o-{Random.Hex(14)}");
        var integration = _integration with { Omits = _integration.Omits | _family.Lacks };
        for (var index = 0; index < count; index++)
        {
            var payer = respells ? NextPayer().Respell(Random) : NextPayer();
            var amount = _family.AmountFactors[Math.Min(index, _family.AmountFactors.Length - 1)]
                * (_family.IsOneOrder ? _amount : _family.Amount.Vary(Random, _amount, 0.3));
            var odds = index == count - 1 ? _family.LastBank ?? bank : bank;
            var payment = ShopBackground.Pay(Random, payer, at, odds, integration, _family.Lacks);
            _payments.Add(payment with
            {
                OrderId = _family.IsOneOrder ? order : payment.OrderId,
                Amount = (long)Math.Round(100 * amount),
                BuysGiftCard = buysGiftCards,
                IsEvaluated = true,
            });
            at = at.AddMinutes(_family.MinutesApart.Vary(Random, minutes, 0.6));
        }

        return [.. _payments.OrderBy(payment => payment.At)];
    }

    /// <summary>Adds earlier, undisputed payments with the shared details.</summary>
    public void AddPast(Interval payments, Interval daysAgo)
    {
        for (var left = Math.Round(payments.Draw(Random)); left > 0; left--)
        {
            var payment = PayBefore(NextPayer(withHistory: false), Random.Uniform(daysAgo.Min, daysAgo.Max));
            _payments.Add(payment with { Amount = (long)(100 * _family.Amount.Vary(Random, _amount, 0.3)) });
        }
    }

    /// <summary>In half of the situations, makes the shared place one that customers have used for months.</summary>
    public static void MayBeKnown(Scene scene)
    {
        if (scene.Random.Chance(0.5))
        {
            scene.AddPast((8, 40), (1, 120));
        }
    }

    /// <summary>Adds an earlier payment with the shared details that has been reported as fraud.</summary>
    public void AddFraud(Interval knownForDays)
    {
        var days = knownForDays.Draw(Random);
        var payment = PayBefore(NextPayer(), days + Random.Uniform(5, 30));
        _payments.Add(payment with { FraudKnownAt = _start.AddDays(-days) });
    }

    /// <summary>Refunds a share of the first payer's earlier orders.</summary>
    public void AddRefunds(double share)
    {
        NextPayer();
        for (var at = 0; at < _payments.Count; at++)
        {
            if (Random.Chance(share))
            {
                _payments[at] = _payments[at] with { RefundedAt = _payments[at].At.AddDays(2) };
            }
        }
    }

    /// <summary>Adds payments of unrelated customers in the minutes before the situation.</summary>
    public void AddCrowd(Interval payments, double minutes, BankOdds odds)
    {
        for (var left = Math.Round(payments.Draw(Random)); left > 0; left--)
        {
            var at = _start.AddMinutes(-Random.Uniform(0, minutes));
            _payments.Add(ShopBackground.Pay(Random, Shopper.Create(Random, "GB"), at, odds, _integration));
        }
    }

    private Shopper NextPayer(bool withHistory = true)
    {
        var first = _firstPayers.ElementAtOrDefault(_payers++ % _rotation);
        var country = Random.Pick(_family.Countries);

        // An attacker keeps one method, whereas customers differ from each other.
        var foreign = _family.IsAttack ? _foreign : Random.Pick(_family.Foreign);
        var owner = CreatePerson(foreign & ~_changes, country);
        if (first is null || !_shares.HasFlag(Details.Account))
        {
            var age = _age == AccountAge.Mixed ? (AccountAge)Random.Int(0, (int)AccountAge.Mixed) : _age;
            owner = age == AccountAge.Guest ? owner with { CustomerId = null } : owner;

            // Shared details that are not changes, such as a family's address, were also shared in the past.
            owner = owner.Take(_shares & ~_changes, first ?? owner);
            AddHistory(owner, withHistory ? age : AccountAge.New);
        }

        var payer = owner.Take(_changes, CreatePerson(foreign, country));
        if (first is null)
        {
            _firstPayers.Add(payer);
        }

        return payer.Take(_shares, first ?? payer);
    }

    private Shopper CreatePerson(Details foreign, string country)
    {
        var person = Shopper.Create(Random, "GB", _isPrepaid);
        person = foreign == Details.None ? person : person.Take(foreign, Shopper.Create(Random, country, _isPrepaid));
        return _isDisposable ? person with { Email = $"{Random.Hex(10)}@mailinator.com" } : person;
    }

    private void AddHistory(Shopper owner, AccountAge age)
    {
        var (orders, minDays, maxDays) = age switch
        {
            AccountAge.Recent => (Random.Int(1, 3), 3, 30),
            AccountAge.Regular => (Random.Int(4, 10), 3, 300),
            AccountAge.Dormant => (Random.Int(1, 4), 180, 500),
            _ => (0, 0, 0),
        };
        for (; orders > 0; orders--)
        {
            _payments.Add(PayBefore(owner, Random.Uniform(minDays, maxDays)));
        }
    }

    private StagedPayment PayBefore(Shopper payer, double days) =>
        ShopBackground.Pay(Random, payer, _start.AddDays(-days), new BankOdds(0, 0, 0.03, 0), _integration);
}
