namespace Ecom.Cli.Doctor;

/// <summary>When the makers of the servers stop publishing free fixes, as endoflife.date listed it in 2026.</summary>
internal static class ServerSupport
{
    // The first row applies whose version is above the server's.
    private static readonly (string Product, Version Below, DateOnly LastDay)[] _series =
    [
        ("postgres", new(15, 0), new(2026, 11, 12)),
        ("postgres", new(16, 0), new(2027, 11, 11)),
        ("postgres", new(17, 0), new(2028, 11, 9)),
        ("postgres", new(18, 0), new(2029, 11, 8)),
        ("postgres", new(19, 0), new(2030, 11, 14)),
        ("redis", new(7, 0), new(2027, 4, 1)),
        ("redis", new(7, 2), new(2024, 7, 29)),
        ("redis", new(8, 0), new(2029, 12, 1)),
        ("redis", new(8, 2), new(2026, 12, 1)),
        ("redis", new(8, 4), new(2030, 9, 1)),
        ("valkey", new(8, 0), new(2029, 4, 16)),
        ("valkey", new(8, 1), new(2027, 9, 15)),
        ("valkey", new(9, 0), new(2030, 3, 31)),
        ("valkey", new(9, 1), new(2028, 10, 21)),
        ("rabbitmq", new(4, 3), new(2026, 7, 31)),
    ];

    /// <summary>Returns false for a version whose end has not been announced.</summary>
    public static bool HasEnded(string product, Version version, DateOnly today) => _series
        .Where(series => series.Product == product && version < series.Below)
        .Take(1)
        .Any(series => series.LastDay < today);
}
