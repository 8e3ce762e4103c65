using Ecom.Api.Training;

namespace Ecom.Console.Models;

/// <summary>What the pages derive from the training service's responses.</summary>
internal static class TrainingExtensions
{
    extension(PromotionRow promotion)
    {
        public bool IsRollback => promotion.Kind == "rolled-back";
    }

    extension(RunResponse run)
    {
        public string Address => $"/models/runs/{run.RunId}";
    }

    extension(VersionResponse version)
    {
        public bool IsChampion => version.Aliases.Contains("champion");

        public string Address => Links.Escape($"/models/{version.Model}?version={version.Version}");

        /// <summary>Returns the version as the other's run measured it, if it was the champion at that time.</summary>
        public VersionResponse MeasuredWith(VersionResponse other) =>
            other.ChampionVersion == version.Version && other.ChampionMetrics is { } metrics
                ? version with { Metrics = metrics, Baselines = other.Baselines, DataSet = other.DataSet }
                : version;
    }
}
