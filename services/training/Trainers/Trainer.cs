using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Ecom.Training.Data;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers;

/// <summary>A way to train versions of a model, with its options, data, primary metric and baselines.</summary>
internal abstract class Trainer
{
    /// <summary>Unique name, for example "als".</summary>
    public abstract string Name { get; }

    /// <summary>The model that it trains, for example "recommendation".</summary>
    public abstract string Model { get; }

    /// <summary>The name of the primary metric. Higher is better.</summary>
    public abstract string Metric { get; }

    /// <summary>The source of its data.</summary>
    public abstract DataFeed Feed { get; }

    /// <summary>The baselines that it must at least match, measured in the same run.</summary>
    public abstract IReadOnlyList<string> Baselines { get; }

    /// <summary>Parses and validates options, filling in the defaults.</summary>
    /// <param name="given">A JSON object; null for the defaults.</param>
    /// <exception cref="TrainerOptionsException">An option is unknown or out of range.</exception>
    public abstract TrainerOptions ReadOptions(JsonElement? given);

    /// <summary>
    /// Reads the data and fits on the training set. It measures the model, its baselines and the champion's
    /// configuration on the test set, then refits on all data and writes the artefact. The same data and options
    /// produce identical bytes.
    /// </summary>
    /// <exception cref="TrainingException">The data is insufficient or invalid.</exception>
    public abstract Task<TrainingResult> TrainAsync(
        TrainingTask task,
        DataSource source,
        Stream artefact,
        TrainingProgress progress,
        CancellationToken cancellation);
}

/// <summary>The options that all trainers share. Each has a default, so all are optional.</summary>
internal abstract record TrainerOptions
{
    /// <summary>The seed for all random choices. Default 1.</summary>
    [Range(0, int.MaxValue)]
    public int Seed { get; init; } = 1;

    /// <summary>Number of days before the newest row that are used; null for all. Default null.</summary>
    [Range(1, 36_500)]
    public int? HistoryDays { get; init; }

    /// <summary>Serialises every option with its value, as stored with a run.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, GetType(), JsonSerializerOptions.Web);
}
