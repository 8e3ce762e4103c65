namespace Ecom.Features;

/// <summary>The length of a tile.</summary>
public enum TileLevel
{
    /// <summary>One minute, for windows up to one hour.</summary>
    Minute,

    /// <summary>One hour, for windows up to two days.</summary>
    Hour,

    /// <summary>One UTC day, for longer windows.</summary>
    Day,

    /// <summary>Thirty days, for graded windows longer than 60 days.</summary>
    Month,
}

/// <summary>How the tile length is chosen for a window length.</summary>
public enum Tiling
{
    /// <summary>Minutes for windows up to one hour, hours up to two days, days beyond.</summary>
    Plain,

    /// <summary>
    /// Minutes for windows up to one hour, hours up to seven days, days up to 60 days, and thirty days beyond. A week
    /// is accurate to the hour, and a year of daily activity takes thirteen tiles.
    /// </summary>
    Graded,
}

/// <summary>
/// Defines event-time tiles and which of them a window covers. The same rule applies online and offline.
/// </summary>
/// <remarks>
/// <para>
/// A window of length w read at instant t covers all tiles from the one that contains t − w to the one that contains t.
/// An event within the last w is therefore never missed, and nothing older than w plus one tile counts: "1 hour" is 60
/// to 61 minutes, "1 day" is 24 to 25 hours, and "30 days" is today and the 30 days before.
/// </para>
/// <para>
/// Distinct counts, last values and time-since features keep their event times and are exact: an event counts from t −
/// w, inclusive.
/// </para>
/// <para>
/// Tiles outside all windows of their definition are dropped after a margin, counted from the entity's newest event.
/// The margin is one hour for minute tiles, one day for hour tiles, and seven days for other tiles and for members of
/// distinct counts. An event that arrives later than that has no effect.
/// </para>
/// </remarks>
public static class Tiles
{
    /// <summary>The longest window that a definition may have.</summary>
    public static readonly TimeSpan LongestWindow = TimeSpan.FromDays(365);

    /// <summary>The window of rare events that must never be forgotten: a hundred years.</summary>
    public static readonly TimeSpan Forever = TimeSpan.FromDays(36_500);

    private static readonly long[] _lengths =
    [
        TimeSpan.MillisecondsPerMinute, TimeSpan.MillisecondsPerHour, TimeSpan.MillisecondsPerDay,
        30 * TimeSpan.MillisecondsPerDay,
    ];

    private static readonly long[] _margins =
    [
        TimeSpan.MillisecondsPerHour, TimeSpan.MillisecondsPerDay, 7 * TimeSpan.MillisecondsPerDay,
        7 * TimeSpan.MillisecondsPerDay,
    ];

    /// <summary>The number of tile levels.</summary>
    internal static int LevelCount => _lengths.Length;

    /// <summary>Length of a tile in milliseconds.</summary>
    public static long LengthMs(TileLevel level) => _lengths[(int)level];

    /// <summary>Returns how long a tile is retained, in milliseconds before its entity's newest event.</summary>
    /// <param name="level">The tile's level.</param>
    /// <param name="window">The longest window that it serves.</param>
    public static long RetentionMs(TileLevel level, TimeSpan window) =>
        (long)window.TotalMilliseconds + _lengths[(int)level] + _margins[(int)level];

    /// <summary>
    /// Returns how long a member of a distinct count is retained, in milliseconds before its entity's newest event.
    /// </summary>
    /// <param name="window">The longest window of the count.</param>
    public static long MemberRetentionMs(TimeSpan window) =>
        (long)window.TotalMilliseconds + _margins[(int)TileLevel.Day];

    /// <summary>The level that serves a window.</summary>
    public static TileLevel GetLevel(TimeSpan window, Tiling tiling) =>
        window <= TimeSpan.FromHours(1) ? TileLevel.Minute
        : window <= TimeSpan.FromDays(tiling == Tiling.Graded ? 7 : 2) ? TileLevel.Hour
        : tiling == Tiling.Graded && window > TimeSpan.FromDays(60) ? TileLevel.Month
        : TileLevel.Day;

    /// <summary>Returns the index of the tile that contains an instant. Tile 0 starts at the Unix epoch.</summary>
    public static long IndexOf(TileLevel level, long atMs) =>
        Math.DivRem(atMs, _lengths[(int)level]) is var (quotient, remainder) && remainder < 0 ? quotient - 1 : quotient;
}

/// <summary>A fixed interval of event time over which events are aggregated.</summary>
/// <param name="Level">The level, which determines its length.</param>
/// <param name="Index">Its index, counted from the Unix epoch.</param>
public readonly record struct Tile(TileLevel Level, long Index)
{
    /// <summary>Returns the tile of a level that contains an instant.</summary>
    public static Tile Containing(TileLevel level, long atMs) => new(level, Tiles.IndexOf(level, atMs));
}
