namespace Ecom.Cli.Simulator;

/// <summary>Generates customers.</summary>
internal sealed class CustomerGenerator(int seed, Catalogue catalogue, DateTimeOffset start, DateTimeOffset end)
{
    // The home market is repeated, so that most customers come from it.
    private static readonly string[] _countries =
        ["GB", "GB", "GB", "GB", "GB", "GB", "GB", "IE", "DE", "FR", "NL", "ES", "BE", "US"];

    private static readonly Dictionary<string, string[]> _cities = new()
    {
        ["GB"] = ["London", "London", "Leeds", "Bristol", "Glasgow", "Cardiff"],
        ["IE"] = ["Dublin", "Cork"],
        ["DE"] = ["Berlin", "Hamburg", "Leipzig"],
        ["FR"] = ["Paris", "Lyon", "Brest"],
        ["NL"] = ["Amsterdam", "Utrecht"],
        ["ES"] = ["Madrid", "Valencia"],
        ["BE"] = ["Ghent", "Liège"],
        ["US"] = ["Boston", "Chicago"],
    };

    private static readonly string[] _schemes = ["visa", "visa", "mastercard", "mastercard", "amex"];

    public static readonly string[] Domains = ["mail.example", "post.example", "inbox.example", "web.example"];

    private static readonly string[] _userAgents =
    [
        "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/141.0 Safari/537.36",
        "Mozilla/5.0 (Macintosh; Intel Mac OS X 14_6) AppleWebKit/605.1.15 Version/18.1 Safari/605.1.15",
        "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 Safari/604.1",
        "Mozilla/5.0 (Linux; Android 15; Pixel 9) AppleWebKit/537.36 Chrome/141.0 Mobile Safari/537.36",
        "Mozilla/5.0 (X11; Linux x86_64; rv:143.0) Gecko/20100101 Firefox/143.0",
    ];

    public Customer Registered(int index, string prefix)
    {
        var random = new RandomStream(seed, "customer", index);
        var kind = random.Uniform() switch
        {
            < 0.14 => CustomerKind.Loyal,
            < 0.50 => CustomerKind.Occasional,
            < 0.66 => CustomerKind.BargainHunter,
            < 0.80 => CustomerKind.New,
            _ => CustomerKind.Churned,
        };
        return Person(random, $"{prefix}-{index + 1:00000}", kind, Rate(kind) * random.LogNormal(1, 0.3));
    }

    /// <summary>A customer of an imported shop: registered long ago, never churned.</summary>
    public Customer Known(int index, string id, double visitsPerDay)
    {
        var random = new RandomStream(seed, "known:" + id, index);
        var kind = random.Chance(0.3) ? CustomerKind.Loyal : CustomerKind.Occasional;
        var customer = Person(random, id, kind, visitsPerDay);
        customer.RegisteredAt = start.AddDays(-random.Int(30, 400));
        return customer;
    }

    public Customer Anonymous(int index, double visitsPerDay) =>
        Person(new RandomStream(seed, "anonymous", index), null, CustomerKind.Occasional, visitsPerDay);

    public static Device NewDevice(RandomStream random, string ipCountry) =>
        new($"d-{random.Hex(10)}", $"a-{random.Hex(12)}", NewIp(random), random.Pick(_userAgents), ipCountry);

    // 198.18.0.0/15 is reserved for benchmarks, so these addresses belong to no one.
    public static string NewIp(RandomStream random) =>
        $"198.{random.Int(18, 20)}.{random.Int(0, 256)}.{random.Int(1, 255)}";

    public static Card NewCard(RandomStream random, string country) =>
        new($"card-{random.Hex(14)}", random.Pick(_schemes), country);

    public static double Rate(CustomerKind kind) => kind switch
    {
        CustomerKind.Loyal => 0.16,
        CustomerKind.Occasional => 0.035,
        CustomerKind.BargainHunter => 0.045,
        CustomerKind.New => 0.07,
        _ => 0.08,
    };

    // Uses a separate random stream, so that it does not affect purchases.
    private RegistrationTraits Describe(RandomStream random, string country) => new(
        start.Year - Math.Clamp((int)(44 + (14 * random.Normal())), 18, 85),
        random.Uniform() switch { < 0.55 => "female", < 0.98 => "male", _ => "other" },
        random.Pick(_cities[country]),
        random.Chance(0.6));

    public Customer Person(RandomStream random, string? id, CustomerKind kind, double visitsPerDay)
    {
        var country = random.Pick(_countries);
        var first = random.Int(0, catalogue.Categories);
        var second = catalogue.RandomCategory(random);
        var days = (end - start).TotalDays;
        return new Customer
        {
            Id = id,
            Kind = kind,
            Email = $"{id ?? random.Hex(8)}@{random.Pick(Domains)}",
            Country = country,
            Devices = [.. Enumerable.Range(0, random.Int(1, 3)).Select(_ => NewDevice(random, country))],
            Cards = [.. Enumerable.Range(0, random.Chance(0.2) ? 2 : 1).Select(_ => NewCard(random, country))],
            Favourites = [first, first, second],
            FavouriteBrand = random.Chance(0.6) ? random.Pick(catalogue.Products).Brand : null,
            VisitsPerDay = visitsPerDay,
            ActiveFrom = kind == CustomerKind.New ? end.AddDays(-random.Uniform(1, Math.Min(40, days))) : start,
            PendingTraits = id is null ? null : Describe(new RandomStream(seed, "self:" + id), country),
            ChurnedAt = kind == CustomerKind.Churned ? start.AddDays(days * random.Uniform(0.25, 0.75)) : null,
        };
    }
}
