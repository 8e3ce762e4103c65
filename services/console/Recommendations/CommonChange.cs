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
        foreach (var (source, label) in Labels.Sources.Where(one => one.Value != current.Sources.FirstOrDefault()))
        {
            yield return new($"{label} first", current with
            {
                Sources = [.. current.Sources.Prepend(source).Distinct()],
                Fallback = [.. current.Fallback.Except([source])],
            });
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
}
