using Ecom.Api.Recommendation;

namespace Ecom.Console.Recommendations;

/// <summary>The words for the recommendation service's codes.</summary>
internal static class Labels
{
    public static IReadOnlyList<(string Value, string Text)> Sources { get; } =
    [
        ("personal", "Personal"),
        ("session", "This visit"),
        ("similar", "Similar"),
        ("bought-together", "Bought together"),
        ("recently-viewed", "Recently viewed"),
        ("buy-again", "Buy again"),
        ("new-arrivals", "New arrivals"),
        ("segment", "Popular in segment"),
        ("trending", "Trending"),
        ("popular", "Popular"),
        ("catalogue", "Catalogue"),
    ];

    public static IReadOnlyList<(string Value, string Text)> Effects { get; } =
        [("pin", "Pin"), ("boost", "Boost"), ("exclude", "Hide"), ("promote", "Reserve a share")];

    public static IReadOnlyList<(string Value, string Text)> Visitors { get; } =
        [("", "All visitors"), ("known", "Signed-in customers"), ("anonymous", "Anonymous visitors")];

    public static IReadOnlyList<(string Value, string Text)> Goals { get; } =
    [
        ("click", "Visitors who click"),
        ("cart", "Visitors who add to cart"),
        ("buy", "Visitors who buy"),
        ("revenue", "Revenue per visitor"),
    ];

    public static IReadOnlyList<(string Value, string Text)> Metrics { get; } =
        [.. Goals, ("emptyShare", "Empty lists"), ("slowShare", "Slow lists"), ("degradedShare", "Degraded lists")];

    public static string Get(this IReadOnlyList<(string Value, string Text)> labels, string code) =>
        labels.FirstOrDefault(label => label.Value == code).Text ?? Format.Words(code);

    /// <summary>Turns the name of a placement or an experiment, such as "b2b-home", into "B2b home".</summary>
    public static string Name(string name) => char.ToUpperInvariant(name[0]) + name[1..].Replace('-', ' ');

    public static string Chain(IEnumerable<string> sources) => string.Join(" → ", sources.Select(Sources.Get));

    /// <summary>Names the lists of a placement, without its fallback.</summary>
    public static string Lists(PlacementSettings settings) =>
        settings.Mix ? string.Join(" + ", settings.Sources.Select(Sources.Get)) : Chain(settings.Sources);

    /// <summary>Formats the value of a metric, which is an amount of money or a share.</summary>
    public static string Metric(this Format format, string metric, double value) =>
        metric == "revenue" ? format.Money(value) : Format.Percent(value, 1);

    /// <summary>Formats a difference in a metric, such as "+£0.40" or "−2.5 points".</summary>
    public static string Difference(this Format format, string metric, double? value) => value is not { } known
        ? Format.None
        : (known < 0 ? "−" : "+")
            + (metric == "revenue" ? format.Money(Math.Abs(known)) : $"{Format.Number(100 * Math.Abs(known))} points");
}
