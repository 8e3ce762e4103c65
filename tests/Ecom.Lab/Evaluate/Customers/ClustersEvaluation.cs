using Ecom.Profiling.Algorithms.Clusters;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Measures whether the service's clusters are stable, and whether they predict what people buy.</summary>
internal sealed class ClustersEvaluation(
    Buyer[] buyers, int seed, Action<string> report, CancellationToken cancellation)
{
    private const int Offers = 5;

    public EvaluationResult Run(string name)
    {
        // The last order of each repeat buyer is held out.
        var past = Array.ConvertAll(buyers, one => Keep(one, Math.Max(1, one.Orders.Length - 1)));
        var meter = new Meter();
        var model = ClusterTrainer.Train(past, new ClusterModel(), seed, cancellation);
        var (wall, cpu, labels) = (meter.WallSeconds, meter.CpuSeconds, Label(model));
        report($"{buyers.Length:N0} buyers form {model.Clusters.Count} stable clusters.");
        foreach (var cluster in model.Clusters)
        {
            report($"{cluster.Name} ({labels.Count(id => id == cluster.Id):N0}): {cluster.Description}");
        }

        var reseeded = ClusterTrainer.Train(past, new ClusterModel(), seed + 1, cancellation);
        var later = ClusterTrainer.Train(
            Array.ConvertAll(buyers, one => Keep(one, one.Orders.Length)), model, seed + 1, cancellation);
        var metrics = new Dictionary<string, double>(MeasureOffers(past, labels))
        {
            ["clusters"] = model.Clusters.Count,
            ["halves"] = model.Stability ?? 0,
            ["seeds"] = Agreement.AdjustedRand(labels, Label(reseeded)),
            ["same id"] = labels.Zip(Label(later)).Average(pair => pair.First == pair.Second ? 1 : 0),
        };
        return new EvaluationResult(name, "service",
        [
            new("one group", MeasureOffers(past, new int[past.Length]), 0, 0, 0),
            new("by orders", MeasureOffers(past, Array.ConvertAll(past, one => int.Log2(one.Orders.Length))), 0, 0, 0),
            new("service", metrics, wall, cpu, 0),
        ]);

        int[] Label(ClusterModel by) => Array.ConvertAll(past, buyer => by.Assign(buyer)?.Id ?? 0);
    }

    private static Buyer Keep(Buyer buyer, int orders) =>
        buyer with { Orders = [.. buyer.Orders[..orders].TakeLast(Buyer.MaxOrders)] };

    // The share of held-out orders that contain one of the best sellers of their buyer's group.
    private Dictionary<string, double> MeasureOffers(Buyer[] past, int[] labels)
    {
        var offers = labels.Zip(past).GroupBy(one => one.First, one => one.Second).ToDictionary(
            group => group.Key,
            group => group.SelectMany(buyer => buyer.Products).CountBy(product => product.Name)
                .OrderByDescending(one => one.Value).Take(Offers).Select(one => one.Key).ToHashSet());
        var hits = buyers.Zip(labels).Where(one => one.First.Orders.Length > 1)
            .Select(one => one.First.Orders[^1].Products.Any(product => offers[one.Second].Contains(product.Name)));
        return new() { [$"hr@{Offers}"] = hits.DefaultIfEmpty().Average(isHit => isHit ? 1 : 0) };
    }
}
