namespace Ecom.Import;

/// <summary>Creates an import's temporary files, and reports a full disk with advice.</summary>
public static class ImportFiles
{
    // ENOSPC and EDQUOT.
    private const int NoSpace = 28;
    private const int NoQuota = 122;

    /// <summary>Creates a temporary file.</summary>
    // The file holds customer data. Only the owner can read it, and it is unlinked at once, so that a killed import
    // leaves nothing behind.
    internal static FileStream OpenUnlinked(int bufferBytes)
    {
        var path = Path.Combine(Path.GetTempPath(), $"ecom-import-{Guid.NewGuid():N}");
        var file = new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            BufferSize = bufferBytes,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        File.Delete(path);
        return file;
    }

    /// <param name="path">The path to write.</param>
    /// <param name="option">The command option that selects another location, if any.</param>
    /// <param name="write">Performs the write.</param>
    /// <exception cref="SetupException">The write failed. The message suggests a remedy.</exception>
    public static void Write(string path, string? option, Action write)
    {
        try
        {
            write();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            var advice = failure.HResult is NoSpace or NoQuota
                ? $"{path} cannot be written: the disk is full. Free some space"
                : $"{path} cannot be written ({failure.Message}). Correct that";
            var elsewhere = option is null ? "" : $" or name another place with {option}";
            throw new SetupException(
                $"{advice}{elsewhere}, then run the command again: nothing counts twice.", failure);
        }
    }
}
