using System.IO.MemoryMappedFiles;

namespace Ecom.Import.Tables;

/// <summary>
/// Unpacks the workbooks and archives inside one file to disk, because they cannot be read from start to end. The space
/// is freed when their tables are garbage collected.
/// </summary>
internal sealed class UnpackedFiles
{
    private readonly Lazy<FileStream> _file = new(() => ImportFiles.OpenUnlinked(0));
    private long _length;

    /// <exception cref="SetupException">The unpacked files together exceed the limit, or the disk is full.</exception>
    public ByteSource ToSeekable(ByteSource source)
    {
        using var bytes = source.Open();
        if (bytes.CanSeek)
        {
            return source;
        }

        var (start, block) = (_length, new byte[1 << 16]);
        try
        {
            for (int read; (read = bytes.Read(block)) > 0; _length += read)
            {
                source.CheckUnpackedSize(_length + read);
                ImportFiles.Write(Path.GetTempPath(), "TMPDIR", () => _file.Value.Write(block, 0, read));
            }
        }
        catch (SetupException) when (_file.IsValueCreated)
        {
            _file.Value.Dispose();
            throw;
        }

        var length = _length - start;
        return source with { Open = () => OpenPart(start, length) };
    }

    // Several sheets are open at once, each at its own position.
    private MemoryMappedViewStream OpenPart(long start, long length)
    {
        using var map = MemoryMappedFile.CreateFromFile(
            _file.Value, null, 0, MemoryMappedFileAccess.Read, HandleInheritability.None, leaveOpen: true);
        return map.CreateViewStream(start, length, MemoryMappedFileAccess.Read);
    }
}
