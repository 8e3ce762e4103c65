namespace Ecom.Cli.Simulator;

/// <summary>Simulates fraud patterns.</summary>
internal sealed class FraudScenarios(int seed, Catalogue catalogue, EventLog log, TruthLedger truth, Checkout checkout)
{
    private static readonly string[] _abroad = ["US", "BR", "RO", "VN", "NG", "TR", "ID"];

    private int _accounts;

    /// <summary>Replaces how a fraudster fills the cart. It receives the maximum number of lines.</summary>
    public Action<Session, int>? ChooseGoods { get; init; }

    /// <summary>Whether a new account has a name, an address and the mailbox that it pays with.</summary>
    public bool HasContacts { get; init; }

    /// <summary>Simulates a new account that buys an expensive basket with a stolen card.</summary>
    public void StolenCard(int index, DateTimeOffset at)
    {
        var random = new RandomStream(seed, "stolen", index);
        var device = CustomerGenerator.NewDevice(random, random.Pick(_abroad));
        var session = NewAccount(random, device, at, attack: device.DeviceId);
        var card = CustomerGenerator.NewCard(random, random.Pick(_abroad));
        FillCart(session, random.Int(1, 4));
        var payer = Disguise(new Payer(card, session.Customer.Email, card.Country, "GB"), device, "GB");
        if (random.Chance(0.4))
        {
            checkout.BuyFraudulently(session,
                payer with { Card = CustomerGenerator.NewCard(random, random.Pick(_abroad)) },
                FraudKind.StolenCard, ring: null, succeeded: false);
            session.Wait(20, 90);
        }

        checkout.BuyFraudulently(session, payer, FraudKind.StolenCard, ring: null, succeeded: true);
    }

    /// <summary>Simulates the use of an existing customer's account and card from a new device.</summary>
    public void AccountTakeover(int index, DateTimeOffset at, Customer victim)
    {
        var random = new RandomStream(seed, "takeover", index);
        var device = CustomerGenerator.NewDevice(random, random.Pick(_abroad));
        var session = NewSession(random, victim, device, at);
        session.Visit.CustomerId = victim.Id;
        FillCart(session, random.Int(1, 4));
        var payer = new Payer(random.Pick(victim.Cards), victim.Email, victim.Country, random.Pick(_abroad));
        payer = Disguise(payer, device, victim.Country) with { Odds = BankOdds.SavedCard, Cardholder = null };
        checkout.BuyFraudulently(session, payer, FraudKind.AccountTakeover, ring: null, succeeded: true);
    }

    /// <summary>Twenty to fifty cards with small amounts from one device within minutes; most are declined.</summary>
    public void CardTesting(int index, DateTimeOffset at)
    {
        var random = new RandomStream(seed, "testing", index);
        var ring = $"burst-{log.Tag}-{index + 1}";
        var device = CustomerGenerator.NewDevice(random, random.Pick(_abroad));
        var session = NewSession(random, CreateFraudster(random, device), device, at);
        var from = session.Clock;
        var until = from;
        for (var cards = random.Int(20, 51); cards > 0; cards--)
        {
            until = session.Clock;
            var country = random.Pick(_abroad);
            var payer = new Payer(CustomerGenerator.NewCard(random, country), session.Customer.Email, country, "GB");
            checkout.PayWithoutOrder(session, Disguise(payer, device, "GB") with { Odds = BankOdds.NumberOnly },
                random.Int(50, 300) / 100m, FraudKind.CardTesting, ring, succeeded: random.Chance(0.15));
            session.Wait(3, 20);
        }

        AddRing(ring, FraudKind.CardTesting, device.DeviceId, device.Ip, from, until, []);
    }

    /// <summary>Six to twelve new accounts on one device within hours, some sharing a card.</summary>
    public void Ring(int index, DateTimeOffset at)
    {
        var random = new RandomStream(seed, "ring", index);
        var ring = $"ring-{log.Tag}-{index + 1}";
        var device = CustomerGenerator.NewDevice(random, random.Pick(_abroad));
        var accounts = new List<string>();
        var (clock, until) = (at, at);
        Card? shared = null;
        for (var members = random.Int(6, 13); members > 0; members--)
        {
            // Cookies are cleared between accounts; the device stays.
            var session = NewAccount(random, device with { AnonymousId = $"a-{random.Hex(12)}" }, clock, ring);
            accounts.Add(session.Customer.Id!);
            shared = shared is null || random.Chance(0.5) ? CustomerGenerator.NewCard(random, "GB") : shared;
            FillCart(session, random.Int(1, 3));
            var payer = Steal(new Payer(shared, session.Customer.Email, "GB", "GB"), ring);
            checkout.BuyFraudulently(session, payer, FraudKind.Ring, ring, succeeded: random.Chance(0.85));
            until = session.Clock;
            clock = session.Clock.AddMinutes(random.Uniform(2, 18));
        }

        AddRing(ring, FraudKind.Ring, device.DeviceId, device.Ip, at, until, accounts);
    }

    /// <summary>Eight to fifteen new accounts, each on a device of its own, behind one address; few cards.</summary>
    public void DeviceFarm(int index, DateTimeOffset at)
    {
        var random = new RandomStream(seed, "farm", index);
        var ring = $"farm-{log.Tag}-{index + 1}";
        var (country, ip) = (random.Pick(_abroad), CustomerGenerator.NewIp(random));
        var cards = Enumerable.Range(0, 3).Select(_ => CustomerGenerator.NewCard(random, "GB")).ToArray();
        var accounts = new List<string>();
        var (clock, until) = (at, at);
        for (var members = random.Int(8, 16); members > 0; members--)
        {
            var session = NewAccount(
                random, CustomerGenerator.NewDevice(random, country) with { Ip = ip }, clock, ring);
            accounts.Add(session.Customer.Id!);
            FillCart(session, random.Int(1, 3));
            var payer = Steal(new Payer(random.Pick(cards), session.Customer.Email, "GB", "GB"), ring);
            checkout.BuyFraudulently(session, payer, FraudKind.DeviceFarm, ring, succeeded: random.Chance(0.85));
            until = session.Clock;
            clock = session.Clock.AddMinutes(random.Uniform(1, 16));
        }

        AddRing(ring, FraudKind.DeviceFarm, device: null, ip, at, until, accounts);
    }

    /// <summary>Simulates friendly fraud: a customer buys as usual and disputes the payment weeks later.</summary>
    public void Friendly(int index, DateTimeOffset at, Customer customer)
    {
        var random = new RandomStream(seed, "friendly", index);
        var session = NewSession(random, customer, random.Pick(customer.Devices), at);
        session.Visit.CustomerId = customer.Id;
        FillCart(session, random.Int(1, 3));
        var payer = new Payer(random.Pick(customer.Cards), customer.Email, customer.Country, customer.Country);
        checkout.BuyFraudulently(session, payer, FraudKind.Friendly, ring: null, succeeded: true);
    }

    /// <summary>Simulates guests who try cards of one range within minutes. Most are declined.</summary>
    public void RangeTesting(int index, DateTimeOffset at)
    {
        var random = new RandomStream(seed, "range", index);
        var (range, amount) = (random.Hex(8), random.Int(15, 60));
        for (var cards = random.Int(10, 17); cards > 0; cards--)
        {
            var (session, payer) = NewGuest(random, at);
            payer = payer with { Odds = BankOdds.NumberOnly, RangeOf = range };
            checkout.PayWithoutOrder(session, payer, amount, FraudKind.RangeTesting, ring: null, random.Chance(0.15));
            at = at.AddSeconds(random.Int(8, 50));
        }
    }

    /// <summary>Simulates guests who have gift cards sent to aliases of one mailbox within hours.</summary>
    public void MailboxAliases(int index, DateTimeOffset at)
    {
        var random = new RandomStream(seed, "aliases", index);
        var mailbox = random.Hex(9);
        for (var cards = random.Int(5, 9); cards > 0; cards--)
        {
            var (session, payer) = NewGuest(random, at);
            payer = Steal(payer, mailbox) with
            {
                Email = $"{mailbox}+{cards}@mail.example",
                Recipient = null,
                BuysGiftCards = true,
            };
            checkout.PayWithoutOrder(
                session, payer, 25 * random.Int(2, 7), FraudKind.MailboxAliases, ring: null, random.Chance(0.8));
            at = at.AddMinutes(random.Int(3, 30));
        }
    }

    // What a thief knows, and where the goods go, is the same throughout an attack.
    private static Payer Steal(Payer payer, string attack)
    {
        var (odds, domain) = DrawMethod(attack);
        return payer with
        {
            Odds = odds,
            Email = MoveMailbox(payer.Email, domain),
            Cardholder = odds == BankOdds.CardOnly ? attack : payer.Card.Fingerprint,
            Recipient = attack,
        };
    }

    private static (BankOdds Odds, string Domain) DrawMethod(string attack)
    {
        var random = new RandomStream(0, attack);
        var odds = random.Pick<BankOdds>([BankOdds.CardOnly, BankOdds.FullDetails, BankOdds.Phished]);
        return (odds, random.Chance(0.3) ? "throwaway.example" : random.Pick(CustomerGenerator.Domains));
    }

    private static string MoveMailbox(string email, string domain) =>
        email.Replace("throwaway.example", domain, StringComparison.Ordinal);

    // Most thieves use a proxy, a card and an address in one country.
    private static Payer Disguise(Payer payer, Device device, string country) => Steal(
        new RandomStream(1, device.DeviceId).Chance(0.35)
            ? payer
            : new Payer(payer.Card with { Country = country }, payer.Email, country, country)
            {
                Device = device with { IpCountry = country },
            },
        device.DeviceId);

    private (Session Session, Payer Payer) NewGuest(RandomStream random, DateTimeOffset at)
    {
        var device = CustomerGenerator.NewDevice(random, "GB");
        var email = $"{random.Hex(9)}@{random.Pick(CustomerGenerator.Domains)}";
        return (
            NewSession(random, CreateFraudster(random, device), device, at),
            new Payer(CustomerGenerator.NewCard(random, "GB") with { Scheme = "visa" }, email, "GB", "GB"));
    }

    private void AddRing(string ring, FraudKind kind, string? device, string ip, DateTimeOffset from,
        DateTimeOffset until, IReadOnlyList<string> accounts) =>
        truth.Ring(new FraudRing
        {
            Ring = ring,
            Kind = kind,
            DeviceId = device,
            Ip = ip,
            From = from,
            Until = until,
            Accounts = accounts,
        });

    private Session NewAccount(RandomStream random, Device device, DateTimeOffset at, string attack)
    {
        var id = $"x-{log.Tag}-{++_accounts}";
        var customer = CreateFraudster(random, device, id);
        var session = NewSession(random, customer, device, at);
        session.Visit.CustomerId = id;
        if (HasContacts)
        {
            customer.Name = Contacts.GetName(customer.Email);
            customer.Email = MoveMailbox(customer.Email, DrawMethod(attack).Domain);
        }

        log.Identify(session.Visit, session.Clock, customer, session.Clock);
        session.Wait(5, 40);
        return session;
    }

    private Session NewSession(RandomStream random, Customer customer, Device device, DateTimeOffset at) =>
        new()
        {
            Customer = customer,
            Random = random,
            Day = DateOnly.FromDateTime(at.UtcDateTime),
            Clock = at,
            Visit = new Visit(device, $"s-{log.Tag}-x{random.Hex(8)}", customer.Country),
        };

    private static Customer CreateFraudster(RandomStream random, Device device, string? id = null) =>
        new()
        {
            Id = id,
            Kind = CustomerKind.New,
            Email = $"{random.Hex(9)}@throwaway.example",
            Country = "GB",
            Devices = [device],
            Cards = [],
            Favourites = [],
            FavouriteBrand = null,
            VisitsPerDay = 0,
            ActiveFrom = default,
        };

    private void FillCart(Session session, int lines)
    {
        if (ChooseGoods is not null)
        {
            ChooseGoods(session, lines);
            return;
        }

        for (var i = 0; i < lines; i++)
        {
            var product = session.Random.Pick(catalogue.MostExpensive);
            if (session.Cart.Exists(line => line.Product == product))
            {
                continue;
            }

            var line = new CartLine(product, session.Random.Int(1, 4), catalogue.Products[product].Price);
            session.Cart.Add(line);
            log.Track(session.Visit, session.Clock, "Product Viewed", json =>
                checkout.WriteProduct(json, product, line.Price));
            session.Wait(2, 12);
            log.Track(session.Visit, session.Clock, "Product Added", json =>
            {
                checkout.WriteProduct(json, product, line.Price);
                json.WriteNumber("quantity", line.Quantity);
            });
            session.Wait(2, 10);
        }
    }
}
