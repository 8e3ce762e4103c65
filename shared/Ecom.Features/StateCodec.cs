using System.Globalization;

namespace Ecom.Features;

/// <summary>How a field of a stored state takes a delta.</summary>
internal enum FieldMerge
{
    /// <summary>64-bit integers are added.</summary>
    Add,

    /// <summary>The greater text, byte by byte, stays.</summary>
    Greatest,

    /// <summary>The greater number stays; below 2^53.</summary>
    Highest,
}

/// <summary>One field of a stored state.</summary>
internal readonly record struct StateField(string Name, FieldMerge Merge, string Value);

/// <summary>States as the fields of a hash.</summary>
/// <remarks>
/// <c>name:n:d20417</c> count, <c>name:s:h489999</c> sum, <c>name:x:m29399999</c> extreme (level letter and tile
/// number), <c>name:m:member</c> member with its newest time, <c>name:t</c> time of the newest event, <c>name:z</c>
/// last value, <c>~newest</c> newest event time,
/// <c>~link:m:id</c> a customer's anonymous id or a visitor's customer.
/// The names of definitions hold no colon, so the second colon ends the head.
/// Fields of definitions that the set does not know are passed over.
/// </remarks>
internal static class StateCodec
{
    /// <summary>The form of the fields: another one needs a rebuild.</summary>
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

        foreach (var (slot, definition) in state.Set.DefinitionsOf(state.Kind).Index())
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

    private static IEnumerable<StateField> Fields(string name, Partial partial)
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
