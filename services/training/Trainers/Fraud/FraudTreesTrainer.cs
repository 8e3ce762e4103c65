using System.Text.Json;
using Ecom.Algorithms.Trees;

namespace Ecom.Training.Trainers.Fraud;

/// <summary>Gradient boosted trees; the default fraud model.</summary>
internal sealed class FraudTreesTrainer : FraudTrainer
{
    public const string TrainerName = "fraud-trees";

    public override string Name => TrainerName;

    public override IReadOnlyList<string> Baselines => [Rules, FraudLogisticTrainer.TrainerName];

    public override TrainerOptions ReadOptions(JsonElement? given) =>
        TrainerOptionsReader.Read<FraudTreesOptions>(given);

    protected override FraudTrainingConfig CreateConfig(FraudOptions options)
    {
        var trees = (FraudTreesOptions)options;
        return new FraudTrainingConfig
        {
            Trees = new GradientBoostingOptions
            {
                Trees = trees.Trees,
                Models = trees.Models,
                Leaves = trees.Leaves,
                Depth = trees.Depth,
                LearningRate = trees.LearningRate,
                Rows = 0.5,
                Columns = 0.5,
            },
        };
    }
}
