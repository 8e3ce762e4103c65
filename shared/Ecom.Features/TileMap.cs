using System.Collections;

namespace Ecom.Features;

/// <summary>
/// Maps tiles to values. Each level is sorted by time, so a window is one contiguous range of two arrays.
/// </summary>
/// <remarks>
/// Appending, as live events do, takes constant time. Inserting elsewhere shifts the later tiles. Not thread-safe.
/// </remarks>
internal sealed class TileMap<T> : IEnumerable<KeyValuePair<Tile, T>>
    where T : struct
{
    private readonly Level[] _levels = new Level[Tiles.LevelCount];

    /// <summary>Whether no tile was ever added.</summary>
    public bool IsUnused { get; private set; } = true;

    /// <summary>Returns a writable reference to a tile's value. It is valid until the map next changes.</summary>
    /// <param name="tile">The tile, which is created if it does not exist.</param>
    /// <param name="isNew">Whether the tile was created, with the default value.</param>
    public ref T GetOrAdd(Tile tile, out bool isNew)
    {
        ref var level = ref _levels[(int)tile.Level];
        IsUnused = false;
        level.Indexes ??= new long[4];
        level.Values ??= new T[4];
        var position = level.Count == 0 || level.Indexes[level.Count - 1] < tile.Index
            ? ~level.Count
            : Array.BinarySearch(level.Indexes, 0, level.Count, tile.Index);
        isNew = position < 0;
        if (isNew)
        {
            position = ~position;
            MakeRoom(ref level, position);
            level.Indexes![position] = tile.Index;
            level.Values![position] = default;
        }

        return ref level.Values![position];
    }

    /// <summary>Returns the tiles of a level in an inclusive range of indexes.</summary>
    public TileRange Within(TileLevel name, long first, long last)
    {
        ref var level = ref _levels[(int)name];
        if (level.Count == 0)
        {
            return default;
        }

        var begin = LowerBound(level, first);
        var end = level.Indexes![level.Count - 1] <= last ? level.Count : LowerBound(level, last + 1);
        return begin >= end
            ? default
            : new TileRange(level.Indexes.AsSpan(begin, end - begin), level.Values.AsSpan(begin, end - begin));
    }

    /// <summary>Drops the tiles of a level before the given index.</summary>
    public void DropBefore(TileLevel name, long first)
    {
        ref var level = ref _levels[(int)name];
        if (level.Count == 0 || level.Indexes![0] >= first)
        {
            return;
        }

        var dropped = LowerBound(level, first);
        level.Count -= dropped;
        Array.Copy(level.Indexes, dropped, level.Indexes, 0, level.Count);
        Array.Copy(level.Values!, dropped, level.Values!, 0, level.Count);
        Array.Clear(level.Values!, level.Count, dropped);
    }

    /// <summary>Enumerates all tiles, level by level, in time order.</summary>
    public IEnumerator<KeyValuePair<Tile, T>> GetEnumerator()
    {
        for (var name = 0; name < _levels.Length; name++)
        {
            for (var position = 0; position < _levels[name].Count; position++)
            {
                yield return new KeyValuePair<Tile, T>(
                    new Tile((TileLevel)name, _levels[name].Indexes![position]), _levels[name].Values![position]);
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static int LowerBound(in Level level, long index)
    {
        var position = Array.BinarySearch(level.Indexes!, 0, level.Count, index);
        return position < 0 ? ~position : position;
    }

    private static void MakeRoom(ref Level level, int position)
    {
        if (level.Count == level.Indexes!.Length)
        {
            Array.Resize(ref level.Indexes, 2 * level.Count);
            Array.Resize(ref level.Values, 2 * level.Count);
        }

        Array.Copy(level.Indexes, position, level.Indexes, position + 1, level.Count - position);
        Array.Copy(level.Values!, position, level.Values!, position + 1, level.Count - position);
        level.Count++;
    }

    /// <summary>A range of tiles in time order, with their values.</summary>
    public readonly ref struct TileRange(ReadOnlySpan<long> indexes, ReadOnlySpan<T> values)
    {
        /// <summary>Numbers of the tiles, ascending.</summary>
        public ReadOnlySpan<long> Indexes { get; } = indexes;

        /// <summary>Their values.</summary>
        public ReadOnlySpan<T> Values { get; } = values;
    }

    private struct Level
    {
        public long[]? Indexes;
        public T[]? Values;
        public int Count;
    }
}
