using System.Text.Json;
using Ecom.Algorithms.Trees;

namespace Ecom.Training.Trainers.Fraud;

/// <summary>Trains a logistic regression, which has few weights and is easy to interpret.</summary>
internal sealed class FraudLogisticTrainer : FraudTrainer
{
    public const string TrainerName = "fraud-logistic";

    public override string Name => TrainerName;

    public override IReadOnlyList<string> Baselines => [Rules];

    public override TrainerOptions ReadOptions(JsonElement? given) =>
        TrainerOptionsReader.Read<FraudLogisticOptions>(given);

    protected override FraudTrainingConfig CreateConfig(FraudOptions options) =>
        new() { Trees = null, Penalty = ((FraudLogisticOptions)options).Penalty };
}
