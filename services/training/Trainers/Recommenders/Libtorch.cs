using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Deep;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>Gives the training process access to the configured libtorch.</summary>
internal static class Libtorch
{
    /// <summary>Name of <see cref="TrainingOptions.TorchPath"/> in the training process.</summary>
    public const string PathVariable = "Training__TorchPath";

    public static NetworkTrainer CreateTrainer(Action<string>? onStage = null, bool isOptional = false) =>
        new(Environment.GetEnvironmentVariable(PathVariable) is { Length: > 0 } path ? path : null, onStage)
        {
            IsOptional = isOptional,
        };

    /// <summary>Removes a blend's neural members if libtorch cannot be loaded. Returns null if none is left.</summary>
    public static TunedConfig? RemoveUnavailable(TunedConfig? tuned, Action<string> report)
    {
        if (tuned?.Blend is not { } blend
            || !blend.Members.Any(member => member.NeedsLibtorch())
            || CreateTrainer(report).TryLoad() is null)
        {
            return tuned;
        }

        report("leaving out the blend's neural members, because libtorch cannot be loaded");
        var rest = blend with
        {
            Members = [.. blend.Members.Where(member => !member.NeedsLibtorch())],
            Weights = [.. blend.Weights.Where((_, at) => !blend.Members[at].NeedsLibtorch())],
        };
        return rest.Members.Count == 0 ? null : tuned with { Blend = rest };
    }

    /// <exception cref="TrainingException">A method needs libtorch, and it cannot be loaded.</exception>
    public static void LoadFor(IEnumerable<MethodConfig> methods, Action<string>? report)
    {
        if (methods.Any(method => method.NeedsLibtorch()) && CreateTrainer(report).TryLoad() is { } error)
        {
            throw new TrainingException(error);
        }
    }
}
