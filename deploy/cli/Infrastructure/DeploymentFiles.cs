namespace Ecom.Cli.Infrastructure;

/// <summary>Reads the embedded files that the command shares with Compose, such as deploy/settings.</summary>
internal static class DeploymentFiles
{
    public static bool Exists(string name) =>
        typeof(DeploymentFiles).Assembly.GetManifestResourceInfo(name) is not null;

    public static string ReadText(string name)
    {
        using var reader = new StreamReader(typeof(DeploymentFiles).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }

    /// <summary>Returns the lines that are neither empty nor comments.</summary>
    public static IEnumerable<string> ReadLines(string name) => ReadText(name)
        .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        .Where(line => !line.StartsWith('#'));

    /// <summary>Reads lines of a name, a separator and a value, which may be quoted.</summary>
    public static Dictionary<string, string> ReadSettings(string name, char separator = '=') => ReadLines(name)
        .Select(line => line.Split(separator, 2, StringSplitOptions.TrimEntries))
        .ToDictionary(parts => parts[0], parts => parts[1].Trim('"', '\''));
}
