using System.IO.Compression;

namespace Ecom.Import.Tables;

/// <summary>A source of bytes that can be reopened: a file or its decompressed content.</summary>
/// <param name="Name">The name used in messages.</param>
/// <param name="Open">Opens a stream at the beginning.</param>
public sealed record ByteSource(string Name, Func<Stream> Open)
{
    private static readonly byte[] _gzipStart = [0x1f, 0x8b, 0x08];

    /// <summary>When the file was last written.</summary>
    public DateTimeOffset ModifiedAt { get; init; }

    /// <summary>The maximum size to which the file may unpack.</summary>
    public long MaxUnpackedBytes { get; init; } = long.MaxValue;

    /// <summary>Creates a source for a file.</summary>
    /// <exception cref="SetupException">There is no such file.</exception>
    public static ByteSource FromFile(string path)
    {
        if (Directory.Exists(path))
        {
            throw new SetupException($"{path} is a folder. Name the files in it.");
        }

        return File.Exists(path)
            ? new ByteSource(Path.GetFileName(path), () => File.OpenRead(path))
            {
                ModifiedAt = File.GetLastWriteTimeUtc(path),
            }
            : throw new SetupException($"{path}: no such file.");
    }

    /// <summary>Reads the first bytes, up to the given count.</summary>
    public byte[] ReadStart(int max)
    {
        using var bytes = Open();
        var start = new byte[max];
        return start[..bytes.ReadAtLeast(start, max, throwOnEndOfStream: false)];
    }

    /// <summary>Whether this is compressed by gzip.</summary>
    public bool IsGzip => ReadStart(_gzipStart.Length).AsSpan().SequenceEqual(_gzipStart);

    /// <summary>Returns the decompressed content of a gzip source, and any other source unchanged.</summary>
    /// <exception cref="SetupException">The compressed data is truncated or damaged.</exception>
    public ByteSource Decompressed()
    {
        if (!IsGzip)
        {
            return this;
        }

        var inner = this with { Open = () => new GZipStream(Open(), CompressionMode.Decompress) };
        try
        {
            using var bytes = inner.Open();
            var buffer = new byte[1 << 17];
            var length = 0L;
            for (int read; (read = bytes.Read(buffer)) > 0;)
            {
                CheckUnpackedSize(length += read);
            }

            return inner;
        }
        catch (InvalidDataException damaged)
        {
            throw new SetupException($"{Name}: the file is incomplete or damaged. Download it again.", damaged);
        }
    }

    /// <exception cref="SetupException">The size is over the limit.</exception>
    public void CheckUnpackedSize(decimal bytes)
    {
        if (bytes > MaxUnpackedBytes)
        {
            throw new SetupException($"{Name} unpacks to more than {MaxUnpackedBytes:N0} bytes. Split the export.");
        }
    }
}
