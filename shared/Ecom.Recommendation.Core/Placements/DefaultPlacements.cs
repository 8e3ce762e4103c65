namespace Ecom.Recommendation.Placements;

/// <summary>The settings of the built-in placements. They apply until a shop saves its own.</summary>
internal static class DefaultPlacements
{
    public static IReadOnlyDictionary<string, PlacementSettings> All { get; } =
        new Dictionary<string, PlacementSettings>
        {
            ["home"] = Mix("buy-again", "personal", "session") with { Diversity = 0.2 },
            ["email"] = Mix("buy-again", "personal", "session") with { Diversity = 0.2 },
            ["search-empty"] = Mix("session", "personal", "buy-again"),
            ["product"] = Mix("similar", "bought-together", "personal", "session", "recently-viewed", "buy-again"),
            ["also-bought"] = Mix("bought-together", "similar", "buy-again"),
            ["cart"] = Mix("bought-together", "similar", "buy-again") with
            {
                Fallback = ["personal", "session", "segment", "popular"],
            },
            ["trending"] = new() { Sources = ["trending"], Fallback = ["segment", "popular"], ExcludeBought = false },
        };

    /// <summary>Returns whether a placement mixes the lists that it was built in with.</summary>
    public static bool HasDefaultMix(Placement placement)
    {
        if (!placement.Mix || !All.TryGetValue(placement.Name, out var defaults) || !defaults.Mix
            || defaults.Sources.Count != placement.Sources.Count)
        {
            return false;
        }

        for (var at = 0; at < defaults.Sources.Count; at++)
        {
            if (defaults.Sources[at] != PlacementSources.GetName(placement.Sources[at]))
            {
                return false;
            }
        }

        return true;
    }

    private static PlacementSettings Mix(params string[] sources) =>
        new() { Sources = sources, Fallback = ["segment", "popular"], Mix = true, AllowRepeats = true };
}
