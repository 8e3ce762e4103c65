namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>Names and describes clusters by how their members differ from all buyers.</summary>
internal sealed class ClusterTexts(BuyerSpace space, Buyer[] buyers)
{
    private const int MaxTopics = 3;
    private const double MinLift = 1.4;
    private const double MinExtraShare = 0.02;

    // In standard deviations among all buyers.
    private const double MinDescribedScore = 0.35;
    private const double MinNamedScore = 0.7;

    private readonly double[] _shopShares = Points.GetCentre(Array.ConvertAll(buyers, space.Topics.GetShares));

    public (string Name, string Description) Describe(Buyer[] members)
    {
        var (topics, traits) = (FindTopics(members), FindTraits(members).ToArray());
        string[] labels =
        [
            .. topics.Take(2).Where(topic => topic.Surprise >= topics[0].Surprise / 4).Select(topic => topic.Name),
            .. traits.Where(trait => trait.Score >= MinNamedScore).Take(2).Select(trait => trait.Label),
        ];
        var name = labels.Length == 0 ? "Mixed purchases" : string.Join(", ", labels);
        return (
            char.ToUpperInvariant(name[0]) + name[1..],
            string.Join(' ', traits.Select(trait => trait.Sentence).Prepend(Describe(topics))));
    }

    private string Describe(List<Topic> topics)
    {
        var (subject, quote) = space.Topics.AreCategories ? ("from", "") : ("products named", "\"");
        var parts = topics.Select((one, at) => FormattableString.Invariant(at == 0
            ? (FormattableString)$"{quote}{one.Name}{quote} ({one.Own:0%} of their items; all buyers: {one.Shop:0%})"
            : $"{quote}{one.Name}{quote} ({one.Own:0%}; {one.Shop:0%})"));
        return topics.Count == 0
            ? "They favour no particular kind of product."
            : $"They buy more {subject} {string.Join(", ", parts)}.";
    }

    private List<Topic> FindTopics(Buyer[] members)
    {
        var shares = Points.GetCentre(Array.ConvertAll(members, space.Topics.GetShares));
        var favoured = space.Topics.Names.Select((name, at) => new Topic(name, shares[at], _shopShares[at]))
            .Where(topic => topic.Own >= MinLift * topic.Shop && topic.Own - topic.Shop >= MinExtraShare)
            .OrderByDescending(topic => topic.Surprise).ThenByDescending(topic => topic.Name.Length);
        var chosen = new List<Topic>();
        foreach (var topic in favoured.TakeWhile(_ => chosen.Count < MaxTopics))
        {
            if (!chosen.Exists(other => other.Contains(topic) || topic.Contains(other)))
            {
                chosen.Add(topic);
            }
        }

        return chosen;
    }

    private IEnumerable<(double Score, string Label, string Sentence)> FindTraits(Buyer[] members) =>
        from one in BuyerTrait.All.Zip(space.Scales, (trait, scale) => (Trait: trait, Scale: scale))
        let values = one.Trait.GetValues(members)
        where values.Length >= Topics.MinBuyers
        let mean = values.Average()
        let score = Math.Abs(one.Scale.ToScore(mean))
        let standardError = 1 / Math.Sqrt(values.Length)
        where score >= Math.Max(MinDescribedScore, 3 * standardError)
        orderby score descending
        select (
            score,
            mean > one.Scale.Mean ? one.Trait.High : one.Trait.Low,
            FormattableString.Invariant(one.Trait.Describe(mean, one.Scale.Mean)));

    private sealed record Topic(string Name, double Own, double Shop)
    {
        // The topic's term in the Kullback-Leibler divergence, which is high if it is both frequent and unusual.
        public double Surprise => Own * Math.Log(Own / Shop);

        public bool Contains(Topic other) => other.Name.StartsWith($"{Name} / ", StringComparison.Ordinal);
    }
}
