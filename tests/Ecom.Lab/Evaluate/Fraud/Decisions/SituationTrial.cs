using System.Text.Json;
using Ecom.Lab.Simulations.Situations;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>Generates the fraud service's input for families of situations, and reads its decisions.</summary>
/// <param name="families">The families to play.</param>
/// <param name="seed">The seed for the traits.</param>
/// <param name="variations">The number of situations of each family. Every third one is in an empty shop.</param>
/// <param name="via">The connector that reports the payments, or null if the checkout does.</param>
internal sealed class SituationTrial(IReadOnlyList<Family> families, int seed, int variations, Connector? via = null)
{
    /// <summary>Returns the input of the replay mode.</summary>
    public IEnumerable<string> Lines(bool stepUp) =>
        Play(inEmptyShop: true).SelectMany(one => SituationMessages.Create(one.Payments, stepUp).Append("reset"))
            .Concat(SituationMessages.Create(ShopBackground.CreateHistory(seed, via), stepUp).Append("save"))
            .Concat(Play(inEmptyShop: false).SelectMany(one => SituationMessages
                .Create(one.Payments.Concat(ShopBackground.CreateConcurrent(one.Payments)), stepUp).Append("reset")));

    /// <summary>Returns the decided situations.</summary>
    /// <param name="lines">One output line per evaluated payment.</param>
    public IReadOnlyList<DecidedSituation> Read(IEnumerable<string> lines)
    {
        var decisions = lines
            .Select(line => JsonSerializer.Deserialize<DecidedPayment>(line, JsonSerializerOptions.Web)!)
            .ToDictionary(decided => decided.PaymentId);
        return [.. Match(inEmptyShop: false), .. Match(inEmptyShop: true)];

        IEnumerable<DecidedSituation> Match(bool inEmptyShop) => Play(inEmptyShop).Select(one => new DecidedSituation(
            one.Family,
            inEmptyShop,
            [
                .. one.Payments.Where(payment => payment.IsEvaluated)
                    .Select(payment => decisions[payment.PaymentId] with { Staged = payment }),
            ]));
    }

    private IEnumerable<(Family Family, IReadOnlyList<StagedPayment> Payments)> Play(bool inEmptyShop) =>
        from family in families
        from variation in Enumerable.Range(0, variations)
        where variation % 3 == 2 == inEmptyShop
        select (family, (family with { Connector = via }).Play(seed, variation));
}
