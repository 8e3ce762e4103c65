namespace Ecom.Cli.Infrastructure;

/// <summary>Writes a file completely or not at all.</summary>
internal static class AtomicFile
{
    /// <summary>Replaces a file. Only the owner can read it, because it may contain customer data.</summary>
    /// <param name="path">The file, which is unchanged if writing fails.</param>
    /// <param name="write">Writes the content, and leaves the stream open.</param>
    /// <param name="option">The command option that selects another location, if any.</param>
    public static void Replace(string path, Action<Stream> write, string? option = null) =>
        ImportFiles.Write(path, option, () => Write(path, write));

    /// <summary>Replaces a file in the same way, but leaves the failures of the file system to the caller.</summary>
    public static void Write(string path, Action<Stream> write)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        var options = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        };
        try
        {
            using (var file = new FileStream(path + ".new", options))
            {
                // Without the flush, a power cut may leave the file empty.
                write(file);
                file.Flush(flushToDisk: true);
            }

            File.Move(path + ".new", path, overwrite: true);
        }
        finally
        {
            File.Delete(path + ".new");
        }
    }
}
