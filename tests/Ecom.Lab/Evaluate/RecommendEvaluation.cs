using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Evaluate;

/// <summary>The files of an evaluation. The files that are given determine the protocol.</summary>
internal sealed record RecommendFiles
{
    public string? Train { get; init; }

    public string? Valid { get; init; }

    public string? Test { get; init; }

    public string? Sequences { get; init; }

    public string? Behaviours { get; init; }

    public string? Ratings { get; init; }

    public bool AreSessions { get; init; }

    public string? Attributes { get; init; }
}

/// <summary>The result of an evaluation.</summary>
/// <param name="DataSet">Name of the data, from its files.</param>
/// <param name="Default">The model that represents the platform.</param>
/// <param name="Rows">One row per model.</param>
internal sealed record EvaluationResult(string DataSet, string Default, IReadOnlyList<EvaluatedModel> Rows)
{
    /// <summary>Describes how the services use <see cref="Default"/>. It is printed before the model's name.</summary>
    public string Use { get; init; } = "served by default";

    /// <summary>The reason for each method that has no row.</summary>
    public IReadOnlyDictionary<string, string>? Skipped { get; init; }

    /// <summary>The errors of a shop's forecast on each date; otherwise null.</summary>
    public DateComparison? Dates { get; init; }
}

/// <summary>Chooses the protocol by the files.</summary>
internal static class RecommendEvaluation
{
    public static EvaluationResult Run(
        RecommendFiles files, TuningOptions options, Action<string> report, CancellationToken cancellation)
    {
        return files switch
        {
            { Ratings: { } ratings } => new(
                GetName(ratings),
                RatingsEvaluation.Factorisation,
                RatingsEvaluation.Run(
                    RatingsFile.Read(ratings), options.Seed, report, cancellation: cancellation))
            {
                Use = "served once the trainer ratings has made it",
            },
            { AreSessions: true, Train: { } train, Test: { } test } => Ranked(
                train, RankingData.FromSessions(train, test)),
            { Sequences: { } sequences, Attributes: { } attributes } => new(
                GetName(sequences),
                ColdItemsEvaluation.Content,
                ColdItemsEvaluation.Run(sequences, attributes, options.Seed, report))
            {
                Use = "served as a part of the blend",
            },
            { Behaviours: { } behaviours, Test: { } test } => Compared(
                test, BehaviourData.Read(behaviours, files.Valid, test)),
            { Sequences: { } sequences } => Ranked(sequences, RankingData.FromSequences(sequences)),
            { Train: { } train, Test: { } test } => Ranked(
                train, RankingData.FromSplit(train, files.Valid, test, options.Seed)),
            _ => throw new SetupException("Nothing to measure: give --train and --test, --sequences, --ratings, or "
                + "--behaviours with --valid and --test."),
        };

        EvaluationResult Ranked(string path, RankingData data)
        {
            var run = new RankingRun(data, options, report, cancellation);
            return new(GetName(path), RankingRun.Default, run.Run()) { Skipped = run.Skipped };
        }

        EvaluationResult Compared(string path, BehaviourData data)
        {
            var buys = Ranked(path, data.BuysOnly).Rows.Select(row => row with { Model = "buys only: " + row.Model });
            var all = Ranked(path, data.Weigh(data.LearnWeights(options, report, cancellation)));
            return all with { Rows = [.. buys, .. all.Rows] };
        }
    }

    private static string GetName(string path) =>
        Path.GetFileName(Path.GetDirectoryName(Path.GetFullPath(path))) ?? path;
}
