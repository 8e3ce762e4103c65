using Ecom.Profiling.Algorithms.Association;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>The options of <see cref="RulesEvaluation"/>.</summary>
internal sealed record RulesOptions
{
    /// <summary>The minimum share of baskets, in (0, 1].</summary>
    public required double Support { get; init; }

    /// <summary>The minimum confidence of rules; null for item sets only.</summary>
    public double? Confidence { get; init; }

    /// <summary>The maximum number of items in a set.</summary>
    public required int MaximumLength { get; init; }

    /// <summary>The number of item sets at which the search stops.</summary>
    public required int MaximumItemSets { get; init; }

    public required int Threads { get; init; }
}

/// <summary>Counts item sets and rules of a file of baskets.</summary>
internal sealed class RulesEvaluation(
    string path, RulesOptions options, Action<string> report, CancellationToken cancellation)
{
    private const int Shown = 5;

    public EvaluationResult Run()
    {
        var reading = new Meter();
        var file = BasketFile.Read(path);
        var read = (Wall: reading.WallSeconds, Cpu: reading.CpuSeconds);
        var minCount = ItemSetOptions.SupportToCount(options.Support, file.Baskets.Count);
        Describe(file, minCount);

        var mining = new Meter();
        var mined = FrequentItemSets.Mine(file.Baskets, CreateOptions(minCount), cancellation);
        var mine = (Wall: mining.WallSeconds, Cpu: mining.CpuSeconds);
        var metrics = new Dictionary<string, double>
        {
            ["itemsets"] = mined.ItemSets.Count,
            ["readWallSeconds"] = read.Wall,
            ["mineWallSeconds"] = mine.Wall,
            ["mineCpuSeconds"] = mine.Cpu,
        };
        if (mined.LimitReached)
        {
            metrics["limitReached"] = 1;
            report($"Stopped at {options.MaximumItemSets:N0} item sets: there are more, and rules are missing. Raise "
                + "--support, or --max-itemsets.");
        }

        if (options.Confidence is { } confidence)
        {
            AddRules(metrics, file, mined, confidence);
        }

        return new EvaluationResult(Path.GetFileName(path), "eclat", [new EvaluatedModel(
            "eclat", metrics, read.Wall + mine.Wall, read.Cpu + mine.Cpu, 0)
        {
            Parameters = new Dictionary<string, double> { ["minimumCount"] = minCount },
        }])
        {
            Use = "what the service mines with",
        };
    }

    private ItemSetOptions CreateOptions(int minCount) => new()
    {
        MinimumCount = minCount,
        MaximumLength = options.MaximumLength,
        MaximumItemSets = options.MaximumItemSets,
        Threads = options.Threads,
    };

    private void Describe(BasketFile file, int minCount)
    {
        report($"{file.Baskets.Count:N0} baskets of {file.Items.Count:N0} items, separated by {file.Format}; "
            + $"a set must be in {minCount:N0}.");
        if (file.Twins.ToList() is { Count: > 0 } twins)
        {
            report($"{twins.Count} items are written with and without a blank at the end, and counted as one: "
                + $"'{string.Join("', '", twins.Take(Shown))}'{(twins.Count > Shown ? ", …" : "")}.");
        }
    }

    private void AddRules(
        Dictionary<string, double> metrics, BasketFile file, FrequentItemSetResult mined, double confidence)
    {
        var deriving = new Meter();
        var (count, tried) = (0L, AssociationRules.CountCandidates(mined));
        var best = new PriorityQueue<AssociationRule, double>();
        foreach (var rule in AssociationRules.Enumerate(mined, confidence))
        {
            cancellation.ThrowIfCancellationRequested();
            count++;
            if (best.Count < Shown)
            {
                best.Enqueue(rule, rule.Lift);
            }
            else
            {
                best.EnqueueDequeue(rule, rule.Lift);
            }
        }

        metrics["rules"] = count;
        metrics["ruleWallSeconds"] = deriving.WallSeconds;
        foreach (var rule in best.UnorderedItems.Select(one => one.Element).OrderByDescending(rule => rule.Lift))
        {
            metrics.TryAdd("bestLift", rule.Lift);
            report($"{{{string.Join(", ", rule.Antecedent.Select(item => file.Items[item]))}}} → "
                + $"{file.Items[rule.Consequent]}: support {rule.Support:F5}, confidence {rule.Confidence:F4}, "
                + $"lift {rule.Lift:F3}, conviction {rule.Conviction:F2}, "
                + $"by chance p {Math.Min(1, rule.PValue() * tried):G2} of {tried:N0} rules tried");
        }
    }
}
