using System.Text;

namespace Ecom.Import.Reading;

/// <summary>Sorts more than memory holds: what is too much lies on disk in sorted parts, which are merged.</summary>
/// <param name="compare">A complete order: no two things are alike.</param>
/// <param name="write">Writes one thing.</param>
/// <param name="read">Reads what <paramref name="write"/> wrote.</param>
/// <param name="mostInMemory">Things that are held in memory.</param>
public sealed class DiskSort<T>(
    Comparison<T> compare, Action<BinaryWriter, T> write, Func<BinaryReader, T> read, int mostInMemory) : IDisposable
{
    private const int BufferBytes = 1 << 16;

    private readonly List<T> _held = [];
    private readonly List<(FileStream File, int Count)> _parts = [];
    private bool _isSorted;

    /// <summary>Everything that was added.</summary>
    public int Count { get; private set; }

    /// <summary>Opens an empty file for a part.</summary>
    public Func<FileStream> OpenPart { get; init; } = OpenNameless;

    public void Add(T item)
    {
        _held.Add(item);
        _isSorted = false;
        Count++;
        if (_held.Count == mostInMemory)
        {
            Spill();
        }
    }

    /// <summary>Everything in order; may be read again, once it was read to its end.</summary>
    public IEnumerable<T> Sorted()
    {
        if (!_isSorted)
        {
            _held.Sort(compare);
            _isSorted = true;
        }

        return _parts.Count == 0 ? _held : Merge();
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
                // Closing tries once more to write what found no room, and would hide the message about that.
            }
        }
    }

    private IEnumerable<T> Merge()
    {
        var sources = _parts.Select(Read).Append(_held).Select(part => part.GetEnumerator()).ToArray();
        try
        {
            var next = new PriorityQueue<IEnumerator<T>, T>(Comparer<T>.Create(compare));
            foreach (var source in sources.Where(source => source.MoveNext()))
            {
                next.Enqueue(source, source.Current);
            }

            while (next.TryDequeue(out var source, out var item))
            {
                yield return item;
                if (source.MoveNext())
                {
                    next.Enqueue(source, source.Current);
                }
            }
        }
        finally
        {
            Array.ForEach(sources, source => source.Dispose());
        }
    }

    // Customers' data lies here for a moment: only the owner may read it, and it has no name, so that an import that is
    // killed leaves nothing.
    private static FileStream OpenNameless()
    {
        var path = Path.Combine(Path.GetTempPath(), $"ecom-import-{Guid.NewGuid():N}");
        var file = new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            BufferSize = BufferBytes,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        File.Delete(path);
        return file;
    }

    private void Spill()
    {
        _held.Sort(compare);
        try
        {
            var file = OpenPart();
            _parts.Add((file, _held.Count));
            using var writer = new BinaryWriter(file, Encoding.UTF8, leaveOpen: true);
            _held.ForEach(item => write(writer, item));
        }
        catch (IOException full)
        {
            throw new SetupException(
                $"{Path.GetTempPath()} has no room for a large import ({full.Message}). Set TMPDIR to another folder.",
                full);
        }

        _held.Clear();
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
