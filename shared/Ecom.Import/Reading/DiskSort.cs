using System.Text;

namespace Ecom.Import.Reading;

/// <summary>An external merge sort: items that exceed the memory limit are spilled to disk in sorted parts.</summary>
/// <param name="compare">A total order in which no two items are equal.</param>
/// <param name="write">Writes one item.</param>
/// <param name="read">Reads what <paramref name="write"/> wrote.</param>
/// <param name="maxInMemory">The maximum number of items in memory.</param>
public sealed class DiskSort<T>(
    Comparison<T> compare, Action<BinaryWriter, T> write, Func<BinaryReader, T> read, int maxInMemory) : IDisposable
{
    private const int BufferBytes = 1 << 15;
    private const int MaxBytesInMemory = 32 << 20;

    private readonly List<T> _buffer = [];
    private readonly List<(FileStream File, int Count)> _parts = [];
    private bool _isSorted;
    private long _bytes;

    /// <summary>The number of items added.</summary>
    public int Count { get; private set; }

    /// <summary>Opens an empty file for a part.</summary>
    public Func<FileStream> OpenPart { get; init; } = () => ImportFiles.OpenUnlinked(BufferBytes);

    /// <summary>Estimates the bytes of an item, so that large items are spilled sooner.</summary>
    public Func<T, int> GetSize { get; init; } = _ => 0;

    public void Add(T item)
    {
        _buffer.Add(item);
        _isSorted = false;
        Count++;
        _bytes += GetSize(item);
        if (_buffer.Count == maxInMemory || _bytes > MaxBytesInMemory)
        {
            Spill();
        }
    }

    /// <summary>Returns all items in order. It can be enumerated again once an enumeration has finished.</summary>
    public IEnumerable<T> Sorted()
    {
        // Otherwise the last part would stay in memory while the next stage fills its own buffers.
        if (_parts.Count > 0 && _buffer.Count > 0)
        {
            Spill();
        }

        if (!_isSorted)
        {
            _buffer.Sort(compare);
            _isSorted = true;
        }

        return _parts.Count == 0 ? _buffer : Merge();
    }

    public void Dispose()
    {
        foreach (var (file, _) in _parts)
        {
            try
            {
                file.Dispose();
            }
            catch (IOException)
            {
                // Closing retries the failed write, and its exception would hide the disk-full message.
            }
        }
    }

    private IEnumerable<T> Merge()
    {
        var next = new PriorityQueue<IEnumerator<T>, T>(Comparer<T>.Create(compare));
        _parts.ForEach(part => Advance(Read(part).GetEnumerator()));
        while (next.TryDequeue(out var source, out var item))
        {
            yield return item;
            Advance(source);
        }

        void Advance(IEnumerator<T> source)
        {
            if (source.MoveNext())
            {
                next.Enqueue(source, source.Current);
            }
        }
    }

    private void Spill()
    {
        _buffer.Sort(compare);
        try
        {
            var file = OpenPart();
            _parts.Add((file, _buffer.Count));
            using var writer = new BinaryWriter(file, Encoding.UTF8, leaveOpen: true);
            _buffer.ForEach(item => write(writer, item));
        }
        catch (IOException full)
        {
            throw new SetupException(
                $"{Path.GetTempPath()} has no room for a large import ({full.Message}). Set TMPDIR to another folder.",
                full);
        }

        _buffer.Clear();
        _bytes = 0;
    }

    private IEnumerable<T> Read((FileStream File, int Count) part)
    {
        part.File.Position = 0;
        using var reader = new BinaryReader(part.File, Encoding.UTF8, leaveOpen: true);
        for (var at = 0; at < part.Count; at++)
        {
            yield return read(reader);
        }
    }
}
