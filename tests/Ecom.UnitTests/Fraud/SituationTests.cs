using Ecom.Algorithms.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Replay;
using Ecom.Lab.Evaluate.Fraud.Decisions;
using Ecom.Simulator.Situations;
using Ecom.Testing;
using Xunit.Abstractions;

namespace Ecom.UnitTests.Fraud;

/// <summary>Tests the decisions of the default rules on genuine customers and on attacks.</summary>
public sealed class SituationTests(ITestOutputHelper output)
{
    private const int Seed = 77;

    [Fact]
    public async Task Rules_alone_allow_genuine_customers_and_detect_every_attack_visible_in_payments()
    {
        var rows = await DecideAsync(variations: 20);

        Assert.All(rows.Where(row => !row.IsAttack), row =>
        {
            Assert.InRange(row.Refused, 0, 0.005);
            Assert.InRange(row.Held, 0, 0.05);
        });
        Assert.All(
            rows.Where(row => row.IsAttack),
            row => Assert.True(row.Missed == 0, $"{row.Situation}: {row.Missed:P0} missed"));
    }

    [Fact]
    public async Task A_model_decides_alongside_the_rules()
    {
        var model = PlantedFraudModel.Create(30_000, above: 0.9, below: 0.001, TimeProvider.System.GetUtcNow());

        var rows = await DecideAsync(variations: 5, model);

        Assert.Equal(0, rows.Single(row => row.Situation == "regular buys a laptop").Allowed, 9);
        Assert.Equal(1, rows.Single(row => row.Situation == "new customer at home").Allowed, 9);
    }

    [Fact]
    public void A_situation_is_the_same_for_the_same_seed_and_another_for_the_next_variation()
    {
        foreach (var situation in Situation.All)
        {
            Assert.Equal(situation.Play(Seed, 3), situation.Play(Seed, 3));
            Assert.NotEqual(situation.Play(Seed, 3), situation.Play(Seed, 4));
        }
    }

    private async Task<IReadOnlyList<SituationFigures>> DecideAsync(int variations, FraudModel? model = null)
    {
        var trial = new SituationTrial(Seed, variations);
        using var heard = new StringReader(string.Join('\n', trial.Lines()));
        await using var responses = new StringWriter();
        await ReplayProcess.RunAsync(ReplayConfig.Create(new FraudOptions(), model), heard, responses);
        var rows = trial.Read(responses.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries));
        foreach (var row in rows)
        {
            output.WriteLine($"{row.Situation}: {row.Refused:P1} refused, {row.Held:P1} held, {row.Missed:P0} missed");
        }

        return rows;
    }
}
