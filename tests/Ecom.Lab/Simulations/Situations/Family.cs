using Ecom.Cli.Simulator;
using static Ecom.Lab.Simulations.Situations.AccountAge;
using static Ecom.Lab.Simulations.Situations.Details;

namespace Ecom.Lab.Simulations.Situations;

/// <summary>A kind of genuine or fraudulent behaviour, described by the values that each trait can take.</summary>
/// <remarks>
/// A situation draws every trait independently. A family restricts only the traits that define it, so the others vary
/// for customers and attackers alike. A repeated entry in a list is drawn more often.
/// </remarks>
/// <param name="Name">A short description.</param>
/// <param name="IsAttack">Whether the evaluated payments are fraud.</param>
public sealed record Family(string Name, bool IsAttack)
{
    /// <summary>Whether the family must not be used to choose rules or settings.</summary>
    public bool IsHeldOut { get; init; }

    /// <summary>The connector that reports the payments, or null if the shop's checkout does.</summary>
    public Connector? Connector { get; init; }

    internal Interval Payments { get; init; } = 1;

    internal Interval MinutesApart { get; init; } = (2, 240);

    internal Interval StartHour { get; init; } = (7, 24);

    /// <summary>The typical amount in pounds.</summary>
    internal Interval Amount { get; init; } = (15, 500);

    /// <summary>Multipliers for the amounts of successive payments. The last one applies to the rest.</summary>
    internal double[] AmountFactors { get; init; } = [1];

    /// <summary>Whether all payments are for one order, and for the same amount before the multipliers.</summary>
    internal bool IsOneOrder { get; init; }

    internal AccountAge[] Accounts { get; init; } = [Mixed];

    /// <summary>The details that belong to another country.</summary>
    internal Details[] Foreign { get; init; } = [None, None, None, None, None, None, PaymentCard, Ip];

    internal string[] Countries { get; init; } =
        ["US", "US", "IE", "FR", "DE", "NL", "ES", "LT", "RO", "TR", "IN", "NG", "BR", "VN"];

    /// <summary>The details that differ from the account holder's or cardholder's own.</summary>
    internal Details Changes { get; init; }

    /// <summary>Further changes, each of which occurs in a third of the situations.</summary>
    internal Details[] MayChange { get; init; } = [DeviceId, Ip];

    /// <summary>The details that the payments have in common.</summary>
    internal Details Shares { get; init; }

    /// <summary>Further shared details, each of which occurs in a third of the situations.</summary>
    internal Details[] MayShare { get; init; } = [];

    /// <summary>The number of sets of shared details that are used in turn.</summary>
    internal Interval Rotation { get; init; } = 1;

    /// <summary>The details that such a payment never has. Without a device, nobody can pass 3-D Secure.</summary>
    internal Details Lacks { get; init; }

    internal double RespellChance { get; init; } = 0.05;

    internal double GiftCardChance { get; init; }

    internal double PrepaidChance { get; init; }

    internal double DisposableMailChance { get; init; } = 0.01;

    internal BankOdds[] Banks { get; init; } = [BankOdds.Cardholder];

    /// <summary>The odds of the last payment, if they differ.</summary>
    internal BankOdds? LastBank { get; init; }

    /// <summary>The shop's possible integrations; null for any.</summary>
    internal Integration[]? Integrations { get; init; }

    /// <summary>Adds what happened before the situation.</summary>
    internal Action<Scene>? Before { get; init; }

    /// <summary>Returns the payments of one situation, oldest first. Equal arguments give equal payments.</summary>
    /// <param name="seed">The seed of the run.</param>
    /// <param name="variation">The number of the situation.</param>
    public IReadOnlyList<StagedPayment> Play(int seed, int variation) => new Scene(this, seed, variation).Play();

    internal static Family Genuine(string name) => new(name, IsAttack: false);

    internal static Family Attack(string name) => new(name, IsAttack: true)
    {
        Payments = (5, 12),
        StartHour = (7, 31),
        Amount = (30, 700),
        Accounts = [Guest, New, New],
        Foreign = [None, None, None, Ip, PaymentCard | Billing],
        Changes = Shipping,
        MayChange = [],
        RespellChance = 0.3,
        DisposableMailChance = 0.15,
        Banks = [BankOdds.CardOnly, BankOdds.CardOnly, BankOdds.FullDetails, BankOdds.FullDetails, BankOdds.Phished],
    };

    internal static Family Takeover(string name) => Attack(name) with
    {
        Accounts = [Recent, Regular, Regular, Dormant],
        Foreign = [None, None, Ip],
        Changes = Computer | Shipping,
        RespellChance = 0,
        DisposableMailChance = 0,
        Banks = [BankOdds.SavedCard],
    };

    internal static Family CardTesting(string name) => Attack(name) with
    {
        Payments = (8, 30),
        MinutesApart = (0.1, 2),
        Amount = (1, 40),
        Changes = None,
        Banks = [BankOdds.NumberOnly, BankOdds.CardOnly with { Decline = 0.7 }],
    };
}
