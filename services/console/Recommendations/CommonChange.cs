using Ecom.Api.Recommendation;

namespace Ecom.Console.Recommendations;

/// <summary>A change to a placement that a new experiment offers. Null keeps the settings or the rules.</summary>
internal sealed record CommonChange(string Title, PlacementSettings? Settings, long[]? Rules = null)
{
    private const double DiversityStep = 0.5;

    /// <summary>Lists the changes that would make a difference to a placement.</summary>
    /// <param name="current">The placement's settings.</param>
    /// <param name="hasRules">Whether any active rule applies to it.</param>
    public static IEnumerable<CommonChange> List(PlacementSettings current, bool hasRules)
    {
        foreach (var change in current.Mix ? ChangeMix(current) : ChangeOrder(current))
        {
            yield return change;
        }

        if (current.Diversity < 1)
        {
            var diversity = Math.Min(1, current.Diversity + DiversityStep);
            yield return new("More variety", current with { Diversity = diversity });
        }

        if (current.Diversity > 0)
        {
            yield return new("Less variety", current with { Diversity = 0 });
        }

        if (current.Count > 1)
        {
            yield return new("Half as many products", current with { Count = (current.Count + 1) / 2 });
        }

        if (hasRules)
        {
            yield return new("No rules", Settings: null, Rules: []);
        }
    }

    private static IEnumerable<CommonChange> ChangeOrder(PlacementSettings current) => Labels.Sources
        .Where(source => current.Sources is not [var first, ..] || source.Value != first)
        .Select(source => new CommonChange($"{source.Text} first", Prepend(source.Value, current)));

    private static IEnumerable<CommonChange> ChangeMix(PlacementSettings current) => Labels.Sources
        .Select(source => current.Sources.Contains(source.Value)
            ? new CommonChange(
                $"Without “{source.Text}”", current with { Sources = [.. current.Sources.Except([source.Value])] })
            : new CommonChange($"{source.Text} first", Prepend(source.Value, current) with { Mix = false }))
        .Where(change => change.Settings!.Sources.Count > 0);

    private static PlacementSettings Prepend(string source, PlacementSettings current) => current with
    {
        Sources = [.. current.Sources.Prepend(source).Distinct()],
        Fallback = [.. current.Fallback.Except([source])],
    };
}
