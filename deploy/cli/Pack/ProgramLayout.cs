namespace Ecom.Cli.Pack;

/// <summary>Merges published programs into one folder, because the services share about 90 % of their files.</summary>
internal static class ProgramLayout
{
    // Native files of systems that the command does not run on.
    private static readonly string[] _foreign = ["win", "osx", "browser", "ios", "android", "maccatalyst", "tvos"];

    /// <param name="programs">The folder of each program.</param>
    /// <param name="target">The output folder, which is emptied first.</param>
    /// <exception cref="InvalidOperationException">Two programs need different files with the same name.</exception>
    public static void Merge(IEnumerable<string> programs, string target)
    {
        if (Directory.Exists(target))
        {
            Directory.Delete(target, recursive: true);
        }

        foreach (var program in programs)
        {
            foreach (var file in Directory.EnumerateFiles(program, "*", SearchOption.AllDirectories))
            {
                var relative = Path.GetRelativePath(program, file);
                if (!IsNeeded(relative))
                {
                    continue;
                }

                var copy = Path.Combine(target, relative);
                if (!File.Exists(copy))
                {
                    Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                    File.Copy(file, copy);
                }
                else if (!File.ReadAllBytes(file).AsSpan().SequenceEqual(File.ReadAllBytes(copy)))
                {
                    throw new InvalidOperationException(
                        $"{file} differs from that of another service: give both one version, or a name each.");
                }
            }
        }
    }

    private static bool IsNeeded(string relative) =>
        relative.Split(Path.DirectorySeparatorChar) is ["runtimes", var system, ..]
            ? !_foreign.Any(other => system.StartsWith(other, StringComparison.Ordinal))
            : relative != "web.config";
}
