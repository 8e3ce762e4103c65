using System.Text.Json.Serialization;
using Ecom.Cli.Simulator;
using Ecom.Contracts.Fraud;
using Ecom.Lab.Simulations.Situations;
using static System.FormattableString;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>A situation with the decisions on its evaluated payments.</summary>
internal sealed record DecidedSituation(Family Family, bool InEmptyShop, IReadOnlyList<DecidedPayment> Payments)
{
    private static readonly string[] _identifiers =
        ["customerId", "email", "phone", "deviceId", "ip", "cardFingerprint", "cardBin", "shippingAddress"];

    private static readonly string[] _countries = ["ipCountry", "cardCountry", "billingCountry", "shippingCountry"];

    public IEnumerable<DecidedPayment> BeforeDetection => Payments.TakeWhile(payment => !payment.IsStopped);

    public bool IsCaughtByFifth => Payments.Take(5).Any(payment => payment.IsStopped);

    /// <summary>Whether an attack was not caught in time, or a genuine payment was held or blocked.</summary>
    public bool IsWrong => Family.IsAttack ? !IsCaughtByFifth : Payments.Any(payment => payment.Decision != "Allow");

    /// <summary>Describes the situation and its wrong decisions, with their reasons.</summary>
    public string Explain()
    {
        var requests = Payments.Select(payment => payment.Staged.ToRequest(withBank: false)).ToArray();
        var counts = _identifiers.Select(name =>
            $"{requests.Select(one => one.GetValueOrDefault(name)).OfType<string>().Distinct().Count()} {name}");
        var countries = _countries.Select(name => $"{name} {requests[0].GetValueOrDefault(name) ?? "-"}");
        var wrong = Family.IsAttack
            ? Payments.Index().Take(5).TakeLast(2)
            : Payments.Index().Where(one => one.Item.Decision != "Allow").DistinctBy(one => one.Item.Decision);
        string[] lines =
        [
            $"{Family.Name} ({(InEmptyShop ? "empty" : "established")} shop): "
                + string.Concat(Payments.Select(payment => payment.Decision[0])),
            $"  {string.Join(", ", counts)}; {string.Join(", ", countries)}",
            .. wrong.Select(one => Invariant(
                $"  #{one.Index + 1} after {(one.Item.Staged.At - Payments[0].Staged.At).TotalMinutes:F0} min, ")
                + one.Item.Explain()),
        ];
        return string.Join('\n', lines);
    }
}

/// <summary>The decision on a payment after the bank's result.</summary>
internal sealed record DecidedPayment(
    string PaymentId, string Decision, bool SteppedUp, FraudRisk? Risk, IReadOnlyList<string> Reasons)
{
    [JsonIgnore]
    public StagedPayment Staged { get; init; } = null!;

    /// <summary>Whether it was held, blocked or failed a step-up. A decline is not a stop.</summary>
    [JsonIgnore]
    public bool IsStopped => Decision != "Allow" || (SteppedUp && Bank.ThreeDsResult == "failed");

    /// <summary>The amount that was paid without being stopped, in minor units.</summary>
    [JsonIgnore]
    public long Paid => !IsStopped && Bank.Succeeded ? Staged.Amount : 0;

    private BankResponse Bank => SteppedUp ? Staged.BankAfterStepUp! : Staged.Bank;

    public string Explain() =>
        Invariant($"{Staged.Amount / 100.0:F2} at {Staged.At:HH:mm}, {(Bank.Succeeded ? "authorised" : "declined")}, ")
        + $"AVS {Bank.AvsResult ?? "-"}, CVC {Bank.CvcResult ?? "-"}, 3DS {Bank.ThreeDsResult ?? "-"}"
        + (SteppedUp ? " (stepped up)" : Staged.IsBankLate ? " (late)" : "")
        + Invariant($": {Decision}, {Risk?.Probability:P1} by {Risk?.Source}, threshold {Risk?.Threshold:P1}")
        + string.Concat(Reasons.Select(reason => $"\n    {reason}"));
}
