namespace Ecom.Cli.Services;

/// <summary>Maintains the copy of a built program that a service runs from.</summary>
/// <remarks>
/// A build overwrites files in place, so a process that has them mapped would crash or mix two versions.
/// </remarks>
internal static class ProgramCopy
{
    /// <summary>Mirrors a folder, writing only the files that differ.</summary>
    public static void Update(string source, string target)
    {
        Directory.CreateDirectory(target);
        var wanted = new HashSet<string>(StringComparer.Ordinal);
        foreach (var file in new DirectoryInfo(source).EnumerateFiles("*", SearchOption.AllDirectories))
        {
            var relative = Path.GetRelativePath(source, file.FullName);
            wanted.Add(relative);
            var copy = new FileInfo(Path.Combine(target, relative));
            if (copy.Exists && copy.Length == file.Length && copy.LastWriteTimeUtc == file.LastWriteTimeUtc)
            {
                continue;
            }

            Directory.CreateDirectory(copy.DirectoryName!);
            var unfinished = copy.FullName + ".new";
            file.CopyTo(unfinished, overwrite: true);
            File.SetLastWriteTimeUtc(unfinished, file.LastWriteTimeUtc);
            File.Move(unfinished, copy.FullName, overwrite: true);
        }

        foreach (var path in Directory.EnumerateFiles(target, "*", SearchOption.AllDirectories))
        {
            if (!wanted.Contains(Path.GetRelativePath(target, path)))
            {
                File.Delete(path);
            }
        }
    }
}
