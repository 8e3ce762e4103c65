using Ecom.Recommendation.Serving;

namespace Ecom.UnitTests.Architecture;

/// <summary>The allowed project references.</summary>
internal static class ReferenceTable
{
    /// <summary>The projects that every service is built from.</summary>
    public static readonly string[] ServiceLibraries =
        ["Ecom.Shops", "Ecom.Hosting", "Ecom.Storage", "Ecom.Messaging", "Ecom.OnlineState", "Ecom.Webhooks"];

    private const string Core = "Ecom.Recommendation.Core";

    private static readonly string[] _services =
    [
        "Ecom.Ingestion", "Ecom.FeatureStore", "Ecom.Training", "Ecom.Recommendation", "Ecom.Forecasting",
        "Ecom.Profiling", "Ecom.Fraud", "Ecom.Analytics", "Ecom.Console",
    ];

    // The projects that a service may use. Those with native files are only for training.
    private static readonly string[] _allowedForServices =
    [
        "Ecom.Contracts", "Ecom.Features", "Ecom.Algorithms", "Ecom.Rules", .. ServiceLibraries, "Ecom.Client",
        "Ecom.Import", "Ecom.Uploads", "Ecom.Ledger", "Ecom.Api",
    ];

    private static readonly Dictionary<string, string[]> _allowed = new()
    {
        ["Ecom.Contracts"] = [],
        ["Ecom.Ledger"] = ["Ecom.Contracts"],
        ["Ecom.Api"] = ["Ecom.Contracts", "Ecom.Rules"],
        ["Ecom.Features"] = ["Ecom.Contracts", "Ecom.Ledger", "Ecom.Algorithms"],
        ["Ecom.Algorithms"] = [],
        ["Ecom.Algorithms.Trees"] = ["Ecom.Algorithms"],
        ["Ecom.Rules"] = [],
        [Core] = ["Ecom.Algorithms", "Ecom.Api", "Ecom.Contracts", "Ecom.Rules", "Ecom.Shops"],
        ["Ecom.Shops"] = ["Ecom.Api"],
        ["Ecom.Hosting"] = ["Ecom.Api", "Ecom.Shops"],
        ["Ecom.Storage"] = ["Ecom.Api", "Ecom.Hosting", "Ecom.Shops"],
        ["Ecom.Messaging"] = ["Ecom.Api", "Ecom.Contracts", "Ecom.Storage", "Ecom.Hosting", "Ecom.Shops"],
        ["Ecom.OnlineState"] = ["Ecom.Storage", "Ecom.Hosting", "Ecom.Shops"],
        ["Ecom.Webhooks"] = ["Ecom.Storage", "Ecom.Hosting", "Ecom.Shops"],
        ["Ecom.Client"] = ["Ecom.Api"],
        ["Ecom.Import"] = [],
        ["Ecom.Uploads"] = ["Ecom.Import"],
        ["Ecom.Cli"] = ["Ecom.Api", "Ecom.Client", "Ecom.Contracts", "Ecom.Ledger", "Ecom.Import"],
        ["Ecom.Lab"] =
        [
            "Ecom.Cli", "Ecom.Client", "Ecom.Algorithms", "Ecom.Algorithms.Trees", "Ecom.Features",
            "Ecom.Rules", "Ecom.Contracts", "Ecom.Ledger", "Ecom.Import", "Ecom.Forecasting",
            "Ecom.Profiling", "Ecom.Training", "Ecom.Api", Core,
        ],
    };

    private static readonly string[] _prefixes =
        [.. _services.Concat(_allowed.Keys).Select(project => project + ".").OrderByDescending(name => name.Length)];

    public static IReadOnlyList<string> Services => _services;

    /// <summary>Returns null if the reference is allowed, or else advice on how to fix it.</summary>
    public static string? Forbidden(string from, string to)
    {
        if (from == to || !IsKnown(to))
        {
            return null;
        }

        if (_services.Contains(from))
        {
            return _services.Contains(to) ? $"{from} may not use {to}: services talk by messages and HTTP."
                : _allowedForServices.Contains(to)
                    || (from, to) is ("Ecom.Training", "Ecom.Algorithms.Trees")
                        or ("Ecom.Training" or "Ecom.Recommendation", Core)
                        or ("Ecom.Forecasting", "Ecom.Algorithms.Trees") ? null
                : $"{from} may not use {to}.";
        }

        return !_allowed.TryGetValue(from, out var allowed) ? $"{from} is a new project: give it a row in the table."
            : allowed.Contains(to) ? null
            : $"{from} may not use {to}.";
    }

    /// <summary>Returns the project of a type from its name, since namespaces start with the project name.</summary>
    public static string? FindProject(string type) =>
        Array.Find(_prefixes, prefix => type.StartsWith(prefix, StringComparison.Ordinal))?[..^1] switch
        {
            "Ecom.Recommendation" when typeof(ProductSelector).Assembly.GetType(type.Split('+', '<', '[', '&')[0])
                is not null => Core,
            var project => project,
        };

    private static bool IsKnown(string project) => _services.Contains(project) || _allowed.ContainsKey(project);
}
