using Microsoft.Extensions.Configuration;

namespace Ecom.Hosting.Settings;

/// <summary>Reads the folder in <c>Secrets:Path</c>, whose files are named after settings.</summary>
internal static class SecretFiles
{
    private const string KeyFile = "keys.json";

    /// <summary>Adds the settings that have no value yet, so that an environment variable overrides a file.</summary>
    public static void AddSecretFiles(this ConfigurationManager configuration)
    {
        if (configuration["Secrets:Path"] is not { Length: > 0 } path)
        {
            return;
        }

        var folder = Path.GetFullPath(path);
        if (!Directory.Exists(folder))
        {
            throw new InvalidOperationException($"The folder {folder} in Secrets:Path does not exist.");
        }

        using var files = new ConfigurationManager();
        files.AddKeyPerFile(folder);
        var settings = files.AsEnumerable().Where(setting => setting.Value is not null).ToDictionary();
        if (settings.Remove(KeyFile))
        {
            settings.TryAdd("Keys:Path", Path.Combine(folder, KeyFile));
        }

        configuration.AddInMemoryCollection(
            [.. settings.Where(setting => string.IsNullOrEmpty(configuration[setting.Key]))]);
    }
}
