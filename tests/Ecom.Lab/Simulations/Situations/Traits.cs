using Ecom.Cli.Simulator;

namespace Ecom.Lab.Simulations.Situations;

/// <summary>The details of a payer, which can be shared, changed, foreign or missing.</summary>
[Flags]
internal enum Details
{
    None = 0,
    Account = 1,
    Mailbox = 2,
    Phone = 4,
    DeviceId = 8,
    Network = 16,
    Host = 32,
    Bin = 64,
    CardNumber = 128,
    Billing = 256,
    Shipping = 512,
    Ip = Network | Host,
    PaymentCard = Bin | CardNumber,
    Home = Billing | Shipping,
    Login = Account | Mailbox | Phone,
    Computer = DeviceId | Ip,
    Everything = Login | Computer | PaymentCard | Home,
}

/// <summary>How well the shop knows a payer.</summary>
internal enum AccountAge
{
    Guest,
    New,

    /// <summary>One or two orders in the last month.</summary>
    Recent,

    /// <summary>Several orders over ten months.</summary>
    Regular,

    /// <summary>No order in the last half year.</summary>
    Dormant,

    /// <summary>Any of the others, drawn for each payer.</summary>
    Mixed,
}

/// <summary>A range of positive values. Draws are log-uniform, so small values are more common.</summary>
internal readonly record struct Interval(double Min, double Max)
{
    public static implicit operator Interval((double Min, double Max) range) => new(range.Min, range.Max);

    public static implicit operator Interval(double value) => new(value, value);

    public double Draw(RandomStream random) => Min * Math.Pow(Max / Min, random.Uniform());

    /// <summary>Varies a drawn value from one payment to the next, unless the range is a single value.</summary>
    public double Vary(RandomStream random, double value, double sigma) =>
        Min < Max ? random.LogNormal(value, sigma) : value;
}

/// <summary>How a shop has connected its checkout. By default, it sends everything with the assessment.</summary>
internal sealed record Integration
{
    public Details Omits { get; init; }

    /// <summary>The only fields that reach Ecom, or null if the shop's own code sends the payment.</summary>
    public IReadOnlyList<string>? Fields { get; init; }

    public bool SendsCountries { get; init; } = true;

    public bool SendsChecks { get; init; } = true;

    /// <summary>Whether the shop sends checkout and order events as well as payments.</summary>
    public bool SendsEvents { get; init; } = true;

    public bool AssessesBeforeBank { get; init; }

    /// <summary>The share of payments for which the shop requests 3-D Secure without being asked to.</summary>
    public double ChallengeShare { get; init; }

    public static Integration Draw(RandomStream random)
    {
        Details Maybe(Details details, double probability) => random.Chance(probability) ? details : Details.None;

        return new Integration
        {
            Omits = Maybe(Details.Phone, 0.4) | Maybe(Details.Bin, 0.2) | Maybe(Details.DeviceId, 0.15)
                | Maybe(Details.Home, 0.1) | Maybe(Details.Ip, 0.05),
            SendsCountries = random.Chance(0.85),
            SendsChecks = random.Chance(0.8),
            SendsEvents = random.Chance(0.6),
            AssessesBeforeBank = random.Chance(0.5),
            ChallengeShare = random.Pick<double>([0, 0, 0.3, 0.9]),
        };
    }
}
