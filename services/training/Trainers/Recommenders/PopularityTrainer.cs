using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>Trains the baseline, which is one list for all visitors, ranked by time-decayed interactions.</summary>
internal sealed class PopularityTrainer : RecommenderTrainer
{
    public const string TrainerName = "popularity";

    public override string Name => TrainerName;

    public override TrainerOptions ReadOptions(JsonElement? given) =>
        TrainerOptionsReader.Read<PopularityOptions>(given);

    protected override IReadOnlyList<ModelCost> Predict(DataShape shape, RecommenderOptions options) =>
        [new ModelCost(Name, MethodConfig.Create(Name).EstimateFit(shape))];

    protected override IRecommender Fit(
        RecommenderData data, TrainerOptions options, int threads, CancellationToken cancellation)
    {
        if (((PopularityOptions)options).HalfLifeDays is not { } halfLife)
        {
            return Popularity.Fit(data.Weigh(one => one.Weight), data.Products);
        }

        var newest = data.Events[^1].At;
        var faded = data.Weigh(
            one => one.Weight * (float)Math.Pow(2, -(newest - one.At).TotalDays / halfLife));
        return Popularity.Fit(faded, data.Products);
    }
}
