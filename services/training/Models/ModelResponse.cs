using System.Text.Json;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Recommendation.Replay;
using Ecom.Training.Tasks;

namespace Ecom.Training.Models;

/// <summary>A model with its history.</summary>
internal sealed record ModelResponse
{
    public required string Name { get; init; }

    /// <summary>The highest version number.</summary>
    public required int LastVersion { get; init; }

    /// <summary>The version in service. Null if there is none.</summary>
    public int? Champion { get; init; }

    /// <summary>The version that is being compared with the champion. Null if there is none.</summary>
    public int? Challenger { get; init; }

    /// <summary>The last run that a data check stopped. Null if there is none, or a later run has succeeded.</summary>
    public Guid? StoppedRunId { get; init; }

    /// <summary>The promotions and rollbacks with their author and reason, newest first.</summary>
    public required IReadOnlyList<PromotionRow> Promotions { get; init; }

    /// <summary>The measurements of live quality, newest first.</summary>
    public required IReadOnlyList<OutcomesResponse> Outcomes { get; init; }
}

/// <summary>Live quality of a version over a window.</summary>
internal sealed record OutcomesResponse
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    public required DateTimeOffset From { get; init; }

    public required DateTimeOffset To { get; init; }

    /// <summary>The number of outcomes measured.</summary>
    public required int SampleSize { get; init; }

    /// <summary>The quality metrics by name.</summary>
    public required IReadOnlyDictionary<string, double> Metrics { get; init; }

    public static OutcomesResponse Create(OutcomesRow row) => new()
    {
        Version = row.Version,
        From = row.FromAt,
        To = row.ToAt,
        SampleSize = row.SampleSize,
        Metrics = JsonSerializer.Deserialize<Dictionary<string, double>>(row.Metrics)!,
    };
}

/// <summary>A version of a model.</summary>
internal sealed record VersionResponse
{
    public required string Model { get; init; }

    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    public required string Trainer { get; init; }

    public required Guid RunId { get; init; }

    /// <summary>The seed of the random number generator.</summary>
    public required int Seed { get; init; }

    /// <summary>The trainer's options by name.</summary>
    public required JsonElement Options { get; init; }

    /// <summary>The settings that the run's search selected, or null if there was no search.</summary>
    public JsonElement? Settled { get; init; }

    /// <summary>The name of the primary metric, which the gate uses.</summary>
    public required string Metric { get; init; }

    /// <summary>The metrics measured on held-out data.</summary>
    public required IReadOnlyDictionary<string, double> Metrics { get; init; }

    /// <summary>The metrics of each baseline in the same run.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyDictionary<string, double>> Baselines { get; init; }

    /// <summary>
    /// How each placement did on held-back visits and orders, beside plain baselines. Null if there was no replay.
    /// </summary>
    public ReplayReport? Replay { get; init; }

    /// <summary>The methods of a blend, largest share first. Null for other trainers.</summary>
    public IReadOnlyList<MemberResponse>? Members { get; init; }

    /// <summary>The version that was champion at the time.</summary>
    public int? ChampionVersion { get; init; }

    /// <summary>The metrics of that champion's training configuration in the same run.</summary>
    public IReadOnlyDictionary<string, double>? ChampionMetrics { get; init; }

    /// <summary>Whether it passed the quality gate for promotion.</summary>
    public required bool PassedGate { get; init; }

    /// <summary>The reason why the version passed or failed the gate.</summary>
    public required string Verdict { get; init; }

    public required DataSet DataSet { get; init; }

    public required string ArtefactPath { get; init; }

    /// <summary>The size of the model file in bytes.</summary>
    public required long ArtefactBytes { get; init; }

    public required string ArtefactSha256 { get; init; }

    public required DateTimeOffset TrainedAt { get; init; }

    /// <summary>The aliases that point to this version: champion, challenger, or none.</summary>
    public required IReadOnlyList<string> Aliases { get; init; }

    public static VersionResponse From(VersionRow row) => new()
    {
        Model = row.Model,
        Version = row.Version,
        Trainer = row.Trainer,
        RunId = row.RunId,
        Seed = row.Seed,
        Options = JsonSerializer.Deserialize<JsonElement>(row.Options),
        Settled = row.Settled is null ? null : JsonSerializer.Deserialize<JsonElement>(row.Settled),
        Metric = row.Metric,
        Metrics = Read<Dictionary<string, double>>(row.Metrics),
        Baselines = Read<Dictionary<string, IReadOnlyDictionary<string, double>>>(row.Baselines),
        Replay = row.Replay is null ? null : Read<ReplayReport>(row.Replay),
        Members = TunedConfig.Read(row.Settled)?.Blend is { } blend ? MemberResponse.List(blend) : null,
        ChampionVersion = row.ChampionVersion,
        ChampionMetrics = row.ChampionMetrics is null ? null : Read<Dictionary<string, double>>(row.ChampionMetrics),
        PassedGate = row.PassedGate,
        Verdict = row.Verdict,
        DataSet = row.ReadDataSet(),
        ArtefactPath = ChampionStore.ArtefactPath(row.Model, row.Version),
        ArtefactBytes = row.ArtefactBytes,
        ArtefactSha256 = row.ArtefactSha256,
        TrainedAt = row.TrainedAt,
        Aliases = row.Aliases,
    };

    private static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web)!;
}

/// <summary>A method that is part of a blend.</summary>
/// <param name="Method">The method's name, for example next-item.</param>
/// <param name="Share">Its share of the blend's absolute weights, from 0 to 1.</param>
/// <param name="IsNeural">Whether it is a neural network.</param>
internal sealed record MemberResponse(string Method, double Share, bool IsNeural)
{
    public static MemberResponse[] List(TunedBlend blend) =>
    [
        .. from member in blend.Members.Zip(blend.Weights)
           group (double)Math.Abs(member.Second) by member.First.Kind into method
           let share = method.Sum() / blend.Weights.Sum(weight => (double)Math.Abs(weight))
           orderby share descending
           select new MemberResponse(method.Key, share, MethodConfig.Create(method.Key).IsNeural()),
    ];
}
