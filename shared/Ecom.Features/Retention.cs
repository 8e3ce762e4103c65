using System.Globalization;
using System.Text;

namespace Ecom.Features;

/// <summary>How long a definition's data is retained, counted back from the entity's newest event.</summary>
/// <param name="TilesMs">
/// The retention of tiles by level, in milliseconds. It is 0 for levels that the definition does not use.
/// </param>
/// <param name="MembersMs">The retention of a distinct count's members, in milliseconds.</param>
/// <param name="MaxMembers">The maximum number of members.</param>
internal sealed record Retention(long[] TilesMs, long MembersMs, int MaxMembers)
{
    /// <summary>The letters of tile levels in stored fields.</summary>
    public const string Letters = "mhdl";

    /// <summary>The age in milliseconds beyond which nothing of an event is retained.</summary>
    public long ReachMs => TilesMs.Index()
        .Select(level => level.Item == 0 ? 0 : level.Item + Tiles.LengthMs((TileLevel)level.Index))
        .Append(MembersMs).Max();

    /// <summary>
    /// Returns those of the given levels, shortest first, that still retain an event's tile at the given instant.
    /// </summary>
    public ReadOnlySpan<TileLevel> GetRetainingLevels(ReadOnlySpan<TileLevel> levels, long eventMs, long nowMs)
    {
        while (levels is [var level, .. var longer]
            && Tiles.IndexOf(level, eventMs) < Tiles.IndexOf(level, nowMs - TilesMs[(int)level]))
        {
            levels = longer;
        }

        return levels;
    }

    public static Retention From(FeatureDefinition definition)
    {
        var tiles = new long[Tiles.LevelCount];
        foreach (var level in definition.Windows.GroupBy(definition.GetLevel))
        {
            tiles[(int)level.Key] = Tiles.RetentionMs(level.Key, level.Max());
        }

        return new Retention(
            tiles, Tiles.MemberRetentionMs(definition.Windows.Max()), definition.MaxMembers ?? FeatureSet.MemberCap);
    }

    /// <summary>
    /// Encodes each definition as <c>name m60000:7260000 s1:612000000;</c> with the letter, length and retention of its
    /// tiles and of its members (s). A lower limit on members is written as <c>#25</c>.
    /// </summary>
    public static string Encode(FeatureDefinition[] definitions, Retention[] retentions)
    {
        var text = new StringBuilder();
        foreach (var (definition, retention) in definitions.Zip(retentions))
        {
            text.Append(definition.Name);
            if (definition.MaxMembers is { } max)
            {
                text.Append(CultureInfo.InvariantCulture, $" #{max}");
            }

            foreach (var (level, retentionMs) in retention.TilesMs.Index().Where(pair => pair.Item > 0))
            {
                text.Append(
                    CultureInfo.InvariantCulture, $" {Letters[level]}{Tiles.LengthMs((TileLevel)level)}:{retentionMs}");
            }

            text.Append(CultureInfo.InvariantCulture, $" s1:{retention.MembersMs};");
        }

        return text.ToString();
    }
}
