using System.Text.Json;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Tasks;

namespace Ecom.Training.Models;

/// <summary>Presents stored versions.</summary>
internal static class ModelResponses
{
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
        Members = TunedConfig.Read(row.Settled)?.Blend is { } blend ? ListMembers(blend) : null,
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

    private static MemberResponse[] ListMembers(TunedBlend blend) =>
    [
        .. from member in blend.Members.Zip(blend.Weights)
           group (double)Math.Abs(member.Second) by member.First.Kind into method
           let share = method.Sum() / blend.Weights.Sum(weight => (double)Math.Abs(weight))
           orderby share descending
           select new MemberResponse(method.Key, share, MethodConfig.Create(method.Key).IsNeural()),
    ];
}
