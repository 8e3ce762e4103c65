using System.Globalization;

namespace Ecom.Features;

/// <summary>How a delta is merged into a field of a stored state.</summary>
internal enum FieldMerge
{
    /// <summary>64-bit integers are added.</summary>
    Add,

    /// <summary>The greater text, compared byte by byte, is kept.</summary>
    Greatest,

    /// <summary>The greater number is kept. Values must be below 2^53.</summary>
    Highest,
}

/// <summary>One field of a stored state.</summary>
internal readonly record struct StateField(string Name, FieldMerge Merge, string Value);

/// <summary>Encodes states as the fields of a Redis hash.</summary>
/// <remarks>
/// The fields are <c>name:n:d20417</c> for a count, <c>name:s:h489999</c> for a sum and <c>name:x:m29399999</c> for an
/// extreme (each with level letter and tile number), <c>name:m:member</c> for a member's newest time, <c>name:t</c> for
/// the time of the definition's newest event, <c>name:z</c> for the last value, <c>~newest</c> for the entity's newest
/// event time, and <c>~link:m:id</c> for a customer's anonymous id or a visitor's customer. Definition names contain no
/// colon, so the second colon ends the prefix. Fields of unknown definitions are skipped.
/// </remarks>
internal static class StateCodec
{
    /// <summary>The version of the field format. Changing it requires a rebuild.</summary>
    public const int Format = 3;

    public const string NewestField = "~newest";
    public const string LinkHead = "~link:m:";

    public static IEnumerable<StateField> Fields(EntityState state)
    {
        state.Prune();
        yield return new StateField(NewestField, FieldMerge.Highest, Text(state.NewestMs));
        foreach (var (anonymous, atMs) in state.Links)
        {
            yield return new StateField(LinkHead + anonymous, FieldMerge.Highest, Text(atMs));
        }

        foreach (var (slot, definition) in state.Set.GetDefinitions(state.Kind).Index())
        {
            if (state.PartialAt(slot) is { } partial)
            {
                foreach (var field in Fields(definition.Name, partial))
                {
                    yield return field;
                }
            }
        }
    }

    public static string MemberField(string name, string member) => $"{name}:m:{member}";

    public static string LinkField(string anonymous) => LinkHead + anonymous;

    private static IEnumerable<StateField> Fields(string name, PartialAggregate partial)
    {
        foreach (var (tile, count) in partial.Counts)
        {
            yield return new StateField(TileField(name, 'n', tile), FieldMerge.Add, Text(count));
        }

        foreach (var (tile, sum) in partial.Sums)
        {
            yield return new StateField(TileField(name, 's', tile), FieldMerge.Add, Text(sum));
        }

        foreach (var (tile, extreme) in partial.Extremes)
        {
            yield return new StateField(TileField(name, 'x', tile), FieldMerge.Highest, Text(extreme));
        }

        foreach (var (member, atMs) in partial.Members)
        {
            yield return new StateField(MemberField(name, member), FieldMerge.Highest, Text(atMs));
        }

        if (partial.NewestMs is { } newestMs)
        {
            yield return new StateField($"{name}:t", FieldMerge.Highest, Text(newestMs));
        }

        if (partial.Newest is { } newest)
        {
            yield return new StateField($"{name}:z", FieldMerge.Greatest, newest.Encode());
        }
    }

    private static string TileField(string name, char part, Tile tile) =>
        string.Create(CultureInfo.InvariantCulture, $"{name}:{part}:{Retention.Letters[(int)tile.Level]}{tile.Index}");

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
