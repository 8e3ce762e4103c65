using Ecom.Recommendation.Lists;
using Ecom.ServiceDefaults.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Recommendation.Placements;

/// <summary>The parts of a request that have no effect: unknown parameters, and values that match no product.</summary>
internal sealed class IgnoredParts
{
    private const int MostParts = 20;
    private const int LongestPart = 100;
    private static readonly IgnoredParts _none = new([], [], []);

    private readonly IReadOnlyList<string> _known;
    private readonly string[] _unknown;
    private readonly string[] _idle;

    private IgnoredParts(IReadOnlyList<string> known, string[] unknown, string[] idle) =>
        (_known, _unknown, _idle, All) = (known, unknown, idle, [.. unknown, .. idle]);

    /// <summary>The names of unknown parameters, followed by unmatched values as "name=value".</summary>
    public IReadOnlyList<string> All { get; }

    /// <summary>Finds the parts of a request that have no effect.</summary>
    /// <param name="query">The raw query string.</param>
    /// <param name="known">The names of the supported parameters.</param>
    /// <param name="request">The parsed request.</param>
    /// <param name="catalogue">The products.</param>
    public static IgnoredParts Of(
        IQueryCollection query, IReadOnlyList<string> known, RecommendationRequest request, Catalogue catalogue)
    {
        var unknown = UnknownIn(query, known);
        var idle = IdleIn(request, catalogue);
        return unknown.Length + idle.Length == 0 ? _none : new IgnoredParts(known, unknown, idle);
    }

    /// <summary>Counts the ignored parts, and rejects a strict request that has unknown parameters.</summary>
    /// <returns>Null if the request should be served.</returns>
    public ValidationProblem? Refuse(bool? isStrict)
    {
        var isRefused = isStrict is true && _unknown.Length > 0;
        Count(_unknown, "parameter", isRefused);
        Count(_idle, "value", isRefused: false);
        return isRefused ? QueryParameterExtensions.RefusalOf(_unknown, _known) : null;
    }

    private static void Count(string[] parts, string kind, bool isRefused)
    {
        if (parts.Length > 0)
        {
            Telemetry.Ignored.Add(parts.Length, new("ecom.part", kind), new("ecom.refused", isRefused));
        }
    }

    // Allocates nothing if all parameters are known.
    private static string[] UnknownIn(IQueryCollection query, IReadOnlyList<string> known)
    {
        List<string>? unknown = null;
        foreach (var (name, _) in query)
        {
            if (!known.Contains(name, StringComparer.OrdinalIgnoreCase))
            {
                (unknown ??= []).Add(Cut(name));
            }
        }

        return unknown is null ? [] : [.. unknown.Distinct().Take(MostParts)];
    }

    private static string[] IdleIn(RecommendationRequest request, Catalogue catalogue)
    {
        // The fast path for almost all requests, which only looks up their products.
        if (request.Filter is null && AreKnown(request.Anchors, catalogue) && AreKnown(request.Exclude, catalogue))
        {
            return [];
        }

        return
        [
            .. (request.Filter?.Parts ?? [])
                .Where(part => !Array.Exists(catalogue.Shelf, product => part.Only.Fits(product.Facts)))
                .Select(part => part.Text)
                .Concat(request.Anchors.Where(id => catalogue.Find(id) is null).Select(id => $"cart={id}"))
                .Concat(request.Exclude.Where(id => catalogue.Find(id) is null).Select(id => $"exclude={id}"))
                .Take(MostParts)
                .Select(Cut),
        ];
    }

    private static bool AreKnown(IReadOnlyList<string> products, Catalogue catalogue)
    {
        for (var at = 0; at < products.Count; at++)
        {
            if (catalogue.Find(products[at]) is null)
            {
                return false;
            }
        }

        return true;
    }

    private static string Cut(string text) => text.Length <= LongestPart ? text : text[..LongestPart];
}
