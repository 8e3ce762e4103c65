using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Ecom.Cli.Infrastructure;

/// <summary>The folder with the state, secrets, data and logs of one instance.</summary>
internal sealed class InstanceDirectory
{
    private const string SecretsFile = "secrets/secrets.json";
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private static readonly string[] _purged =
    [
        "config", "imports", "logs", "secrets", "services", "storage", "state.json", "servers.json", "settings.json",
        "addresses.json",
    ];

    private static readonly TimeSpan _lockPoll = TimeSpan.FromMilliseconds(200);
    private readonly Lock _secretsLock = new();

    public InstanceDirectory(string path)
    {
        Root = Path.GetFullPath(path);
        Directory.CreateDirectory(Root);
        Directory.CreateDirectory(Logs);
        Directory.CreateDirectory(Secrets, OwnerOnly | UnixFileMode.UserExecute);
        Processes = new InstanceProcesses(Root);
        var ports = Load<SortedDictionary<string, int>>("state.json") ?? [];
        Assigned = ports;
        Ports = new PortAllocator(ports, Root, PortAllocator.IsFree);
    }

    public string Root { get; }

    public string Logs => Path.Combine(Root, "logs");

    public string Secrets => Path.Combine(Root, "secrets");

    public InstanceProcesses Processes { get; }

    public PortAllocator Ports { get; }

    /// <summary>A hash that distinguishes the instances of one machine in node and folder names.</summary>
    public string Hash =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Root)))[..8];

    /// <summary>Ports by name, as kept in <c>state.json</c>.</summary>
    public IReadOnlyDictionary<string, int> Assigned { get; }

    public string GetLogPath(string process) => Path.Combine(Logs, process + ".log");

    /// <summary>Returns the end of a log, without stack frames, which would push the error out of view.</summary>
    public string LogTail(string process, int lines = 15) =>
        File.Exists(GetLogPath(process))
            ? string.Join('\n', File.ReadLines(GetLogPath(process))
                .Where(line => !line.TrimStart().StartsWith("at ", StringComparison.Ordinal)).TakeLast(lines))
            : "(no log)";

    /// <summary>
    /// Deletes everything except the locks. The instance must be stopped, and this object must not be used afterwards.
    /// </summary>
    public void Purge()
    {
        foreach (var name in _purged)
        {
            var path = Path.Combine(Root, name);
            if (Directory.Exists(path))
            {
                Directory.Delete(path, recursive: true);
            }

            File.Delete(path);
        }
    }

    public void SaveState() => Save("state.json", Assigned);

    /// <summary>
    /// Returns a password or key by name. It is generated on first use and stored in an owner-only file.
    /// </summary>
    public string Secret(string name)
    {
        lock (_secretsLock)
        {
            var secrets = Load<SortedDictionary<string, string>>(SecretsFile) ?? [];
            if (!secrets.TryGetValue(name, out var secret))
            {
                secret = RandomNumberGenerator.GetHexString(40, lowercase: true);
                secrets[name] = secret;
                Save(SecretsFile, secrets);
            }

            return secret;
        }
    }

    public bool HasSecret(string name) => Load<Dictionary<string, string>>(SecretsFile)?.ContainsKey(name) == true;

    /// <summary>Replaces a secret of the instance.</summary>
    public void SetSecret(string name, string secret)
    {
        lock (_secretsLock)
        {
            var secrets = Load<SortedDictionary<string, string>>(SecretsFile) ?? [];
            secrets[name] = secret;
            Save(SecretsFile, secrets);
        }
    }

    public T? Load<T>(string relative)
        where T : class
    {
        var path = Path.Combine(Root, relative);
        try
        {
            return File.Exists(path) ? IndentedJson.Read<T>(File.ReadAllText(path)) : null;
        }
        catch (JsonException error)
        {
            var advice = Path.GetDirectoryName(relative) is "secrets" or "config"
                ? "Repair it or put a copy back: what it holds cannot be made again."
                : "Delete it and try again.";
            throw new SetupException($"{path} cannot be read ({error.Message}). {advice}", error);
        }
    }

    /// <summary>Writes an owner-only file atomically.</summary>
    public void Save<T>(string relative, T value) => WritePrivate(relative, IndentedJson.Write(value));

    public string WritePrivate(string relative, string text)
    {
        var path = Path.Combine(Root, relative);
        AtomicFile.Write(path, file => file.Write(Encoding.UTF8.GetBytes(text)));
        return path;
    }

    /// <summary>
    /// Locks the instance against other commands. The kernel releases the lock if the process is killed.
    /// </summary>
    public async Task<IDisposable> LockAsync(string name, Action<string> report, CancellationToken cancellation)
    {
        for (var reported = false; ; reported = true)
        {
            try
            {
                return new FileStream(
                    Path.Combine(Root, name + ".lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException)
            {
                if (!reported)
                {
                    report($"waiting for another command that works in {Root}");
                }

                await Task.Delay(_lockPoll, cancellation);
            }
        }
    }
}
