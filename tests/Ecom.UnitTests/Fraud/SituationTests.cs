using System.Security.Cryptography;
using System.Text;
using Ecom.Algorithms.Fraud;
using Ecom.Cli.Simulator;
using Ecom.Fraud;
using Ecom.Fraud.Replay;
using Ecom.Lab.Evaluate.Fraud.Decisions;
using Ecom.Lab.Simulations.Situations;
using Ecom.Testing;

namespace Ecom.UnitTests.Fraud;

/// <summary>Tests the generator of situations, and the decisions of the default rules on the hard cases.</summary>
public sealed class SituationTests
{
    private const int Seed = 77;

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [Trait("Category", "Slow")]
    public async Task No_hard_customer_is_blocked_and_every_hard_attack_is_caught_by_its_fifth_payment(
        bool stepUp, bool withModel)
    {
        // Like the demo's model, it has seen few frauds. It is almost certain that every amount above 50 is fraud.
        var model = PlantedFraudModel.Create(5_000, above: 0.999, below: 0.001, DateTimeOffset.UnixEpoch, frauds: 70);

        var decided = await DecideAsync(Families.Hard, stepUp, withModel ? model : null);

        Assert.Equal([false, true], decided.Select(one => one.InEmptyShop).Distinct());
        Assert.Equal(stepUp, decided.Any(one => one.Payments.Any(payment => payment.SteppedUp)));
        Assert.Equal(withModel, decided.Any(one => one.Payments.Any(payment => payment.Risk?.Source == "model")));
        var wrong = decided.Where(one => one.Family.IsAttack
            ? !one.IsCaughtByFifth
            : one.Payments.Any(payment => payment.Decision == "Block")).ToArray();
        Assert.True(wrong.Length == 0, string.Join('\n', wrong.Select(one => one.Explain())));
    }

    [Fact]
    public void A_decline_and_a_passed_step_up_are_not_catches()
    {
        var family = Families.Hard.First(one => one.IsAttack);
        var staged = family.Play(Seed, 0)[0] with { Amount = 100, Bank = new BankResponse(true, null, null, null) };
        var paid = new DecidedPayment("p", "Allow", SteppedUp: false, Risk: null, []) { Staged = staged };
        var declined = paid with { Staged = staged with { Bank = staged.Bank with { Succeeded = false } } };
        DecidedPayment StepUp(string result) => paid with
        {
            SteppedUp = true,
            Staged = staged with { BankAfterStepUp = staged.Bank with { ThreeDsResult = result } },
        };

        var figures = SituationFigures.Create("attacks",
        [
            new(family, false, [declined, StepUp("authenticated"), paid, paid, paid, paid with { Decision = "Block" }]),
            new(family, false, [declined, declined, paid, paid, StepUp("failed"), paid]),
        ]);

        Assert.Equal(
            (0.5, 0.0, 300.0, 350.0), (figures.CaughtByFifth, figures.Missed, figures.Lost, figures.LostInTotal));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_hashes_of_the_names_decide_which_half_is_held_out(bool attacks)
    {
        var split = Families.All.Where(family => family.IsAttack == attacks).TakeLast(24).OrderBy(
            family => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(family.Name))),
            StringComparer.Ordinal);

        Assert.Equal(Enumerable.Range(0, 24).Select(rank => rank >= 12), split.Select(family => family.IsHeldOut));
    }

    [Fact]
    public void A_situation_is_the_same_for_the_same_seed_and_another_for_the_next_variation()
    {
        foreach (var family in Families.All)
        {
            Assert.Equal(family.Play(Seed, 3), family.Play(Seed, 3));
            Assert.NotEqual(family.Play(Seed, 3), family.Play(Seed, 4));
        }
    }

    private static async Task<IReadOnlyList<DecidedSituation>> DecideAsync(
        IReadOnlyList<Family> families, bool stepUp, FraudModel? model)
    {
        var trial = new SituationTrial(families, Seed, variations: 9);
        using var input = new StringReader(string.Join('\n', trial.Lines(stepUp)));
        await using var output = new StringWriter();
        await ReplayProcess.RunAsync(ReplayConfig.Create(new FraudOptions(), model), input, output);
        return trial.Read(output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }
}
