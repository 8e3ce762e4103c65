using Ecom.Algorithms.Segmentation;

namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>Finds the clusters of a shop's buyers with k-means, and keeps them only if they are reproducible.</summary>
public sealed class ClusterTrainer
{
    /// <summary>The minimum number of buyers.</summary>
    public const int MinBuyers = 100;

    /// <summary>The number of buyers to sample in a larger shop.</summary>
    public const int MaxBuyers = 5_000;

    private const int MaxClusters = 12;

    // Words overlap more than categories, so finer clusters of them depend on the seed.
    private const int MaxClustersOfWords = 8;

    private const int Halves = 10;
    private const int Restarts = 60;
    private const int RestartsOfHalf = 10;
    private const double MinShare = 0.03;
    private const double HighStability = 0.85;
    private const double GoodStability = 0.75;
    private const double MinStability = 0.65;
    private const double MinStabilityToKeep = 0.55;
    private const double MinPersistence = 0.1;
    private const int MinRepeatBuyers = 50;

    private readonly Buyer[] _buyers;
    private readonly BuyerSpace _space;
    private readonly double[][] _points;
    private readonly Half[] _halves;
    private readonly (double[] Earlier, double[] Later)[] _repeats;
    private readonly ClusterTexts _texts;
    private readonly int _seed;

    private ClusterTrainer(Buyer[] buyers, int seed)
    {
        (_buyers, _seed) = (buyers, seed);
        var topics = Topics.Find(buyers);
        var tastes = Array.ConvertAll(buyers, buyer => BuyerSpace.GetTaste(topics, buyer));
        _space = new BuyerSpace(
            topics, BuyerSpace.FindAxes(tastes), Array.ConvertAll(BuyerTrait.All, trait => trait.FitScale(buyers)));
        var traits = Array.ConvertAll(buyers, _space.GetTraits);
        _points = [.. tastes.Zip(traits, _space.Locate)];
        _texts = new ClusterTexts(_space, buyers);
        _repeats =
        [
            .. from buyer in buyers
               let middle = buyer.Orders.Length / 2
               where middle > 0
               select (_space.Locate(new(buyer.Orders[..middle])), _space.Locate(new(buyer.Orders[middle..]))),
        ];

        // Every seed is compared with the same clusters of the same halves, as models are on the same folds.
        var random = new Random(0);
        _halves = [.. Enumerable.Range(0, Halves).Select(_ => DrawHalf())];

        // A half finds its own axes, because axes that are noise would otherwise make its clusters look stable.
        Half DrawHalf()
        {
            int[] members = [.. Enumerable.Range(0, buyers.Length).OrderBy(_ => random.Next()).Take(buyers.Length / 2)];
            var own = _space with { Axes = BuyerSpace.FindAxes(Array.ConvertAll(members, at => tastes[at])) };
            return new Half(members, [.. tastes.Zip(traits, own.Locate)]);
        }
    }

    /// <summary>Trains a model. Equal arguments give equal models.</summary>
    /// <param name="buyers">The buyers, or a sample of them.</param>
    /// <param name="previous">The model whose clusters to continue, or an empty one.</param>
    /// <param name="seed">Decides the starts of k-means.</param>
    /// <param name="cancellation">Stops the training.</param>
    public static ClusterModel Train(
        Buyer[] buyers, ClusterModel previous, int seed = 1, CancellationToken cancellation = default)
    {
        var none = new ClusterModel { Orders = buyers.Sum(buyer => buyer.Orders.Length), LastId = previous.LastId };
        if (buyers.Length < MinBuyers)
        {
            return none;
        }

        var trainer = new ClusterTrainer(buyers, seed);
        var before = Array.ConvertAll(buyers, buyer => previous.Assign(buyer)?.Id);
        var continued = trainer.Continue(before);

        // Audiences depend on the clusters, so they are replaced only if they fail or much more is known.
        var hasSameTopics = previous.Space?.Topics.AreCategories == trainer._space.Topics.AreCategories;
        if (continued is not null && hasSameTopics && none.Orders < 2 * previous.Orders)
        {
            return trainer.Complete(previous, continued, before);
        }

        return (trainer.Search(cancellation) ?? continued) is { } found ? trainer.Complete(none, found, before) : none;
    }

    private Candidate? Continue(int?[] before)
    {
        var members = before.Zip(_points).GroupBy(one => one.First, one => one.Second);
        double[][] centres = [.. members.Select(own => Points.GetCentre([.. own]))];
        return Check(new() { Clusters = centres.Length, Start = centres, Restarts = 1 }, MinStabilityToKeep);
    }

    // Returns the most clusters that are very stable, or else the most stable ones.
    private Candidate? Search(CancellationToken cancellation)
    {
        Candidate? best = null;
        var max = _space.Topics.AreCategories ? MaxClusters : MaxClustersOfWords;
        for (var count = max; count > 1 && best?.IsPreferredTo(count) != true; count--)
        {
            cancellation.ThrowIfCancellationRequested();
            var options = new KMeansOptions { Clusters = count, Restarts = Restarts, Seed = _seed };
            best = Check(options, best?.Stability ?? MinStability) ?? best;
        }

        return best;
    }

    private Candidate? Check(KMeansOptions options, double minStability)
    {
        var found = Points.Cluster(_points, options);
        Buyer[][] members = [.. found.Centroids.Select((_, label) => GetMembers(found, label, _buyers))];
        var minSize = Math.Max(Topics.MinBuyers, MinShare * _buyers.Length);
        if (members.Length < 2 || members.Any(own => own.Length < minSize) || !IsPersistent(found))
        {
            return null;
        }

        var texts = Array.ConvertAll(members, _texts.Describe);
        if (texts.DistinctBy(text => text.Name).Count() < texts.Length)
        {
            return null;
        }

        var stability = _halves.Average(half => Agreement.AdjustedRand(found.Labels, Repeat(half, members.Length)));
        return stability >= minStability ? new Candidate(found, texts, stability) : null;
    }

    // Returns every buyer's label under clusters that were learnt from one half of them.
    private static int[] Repeat(Half half, int count)
    {
        var options = new KMeansOptions { Clusters = count, Restarts = RestartsOfHalf, Tolerance = 1e-5 };
        var centres = Points.Cluster(Array.ConvertAll(half.Members, at => half.Points[at]), options).Centroids;
        return Array.ConvertAll(half.Points, point => Points.FindNearest(centres, point));
    }

    // People who buy at random form reproducible clusters too, but their later orders belong to other ones.
    private bool IsPersistent(Clustering found)
    {
        var persistence = Agreement.Kappa(
            Array.ConvertAll(_repeats, one => Points.FindNearest(found.Centroids, one.Earlier)),
            Array.ConvertAll(_repeats, one => Points.FindNearest(found.Centroids, one.Later)));
        var standardError = 1 / Math.Sqrt(_repeats.Length * (found.Centroids.Length - 1.0));
        return _repeats.Length < MinRepeatBuyers || persistence >= Math.Max(MinPersistence, 3 * standardError);
    }

    private ClusterModel Complete(ClusterModel model, Candidate candidate, int?[] before)
    {
        var (clusters, lastId) = (new List<Cluster>(), model.LastId);
        foreach (var (label, _) in candidate.Found.Labels.CountBy(label => label).OrderByDescending(one => one.Value))
        {
            // A cluster continues an earlier one if most members of each are in the other.
            var origins = GetMembers(candidate.Found, label, before);
            var common = origins.GroupBy(id => id).MaxBy(group => group.Count())!;
            var continues = 2 * common.Count() > Math.Max(origins.Length, before.Count(id => id == common.Key));
            var id = continues && common.Key is { } earlier ? earlier : ++lastId;
            var (name, description) = candidate.Texts[label];
            clusters.Add(new Cluster(id, name, description, candidate.Found.Centroids[label]));
        }

        return model with { Clusters = clusters, Space = _space, Stability = candidate.Stability, LastId = lastId };
    }

    private static T[] GetMembers<T>(Clustering found, int label, T[] all) =>
        [.. all.Where((_, at) => found.Labels[at] == label)];

    private sealed record Half(int[] Members, double[][] Points);

    private sealed record Candidate(Clustering Found, (string Name, string Description)[] Texts, double Stability)
    {
        // Two or three clusters are often the most stable, but say much less than many good ones.
        public bool IsPreferredTo(int fewer) => Stability >= (3 * fewer < Texts.Length ? GoodStability : HighStability);
    }
}
