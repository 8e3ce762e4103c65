using System.Diagnostics;
using System.Runtime.Versioning;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

[SupportedOSPlatform("linux")]
public sealed class InstanceTests : IDisposable
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-").FullName;

    [Fact]
    public async Task A_process_of_another_instance_is_never_stopped()
    {
        var mine = new InstanceDirectory(Path.Combine(_folder, "mine"));
        var other = new InstanceDirectory(Path.Combine(_folder, "other"));
        var id = Start(other, "sleeper");

        await mine.Processes.StopAsync("sleeper", InstanceProcesses.Terminate, TimeSpan.FromSeconds(1), default);
        Assert.Equal(id, other.Processes.Find("sleeper")?.Id);

        await other.Processes.StopAsync("sleeper", InstanceProcesses.Terminate, TimeSpan.FromSeconds(5), default);
        Assert.Null(other.Processes.Find("sleeper"));
    }

    [Fact]
    public async Task A_newly_started_process_is_found_immediately()
    {
        var instance = new InstanceDirectory(Path.Combine(_folder, "fresh"));
        for (var start = 0; start < 40; start++)
        {
            var name = $"sleeper-{start}";
            var id = Start(instance, name);
            Assert.All(Enumerable.Range(0, 10), _ => Assert.Equal(id, instance.Processes.Find(name)?.Id));
            await instance.Processes.StopAsync(name, InstanceProcesses.Terminate, TimeSpan.FromSeconds(5), default);
        }
    }

    [Fact]
    public async Task A_supervised_process_restarts_until_it_is_stopped()
    {
        var instance = new InstanceDirectory(Path.Combine(_folder, "kept"));
        Start(instance, "kept", comesBack: true);
        var first = await Eventually.ReadAsync(
            () => Task.FromResult(instance.Processes.Find("kept")), found => found is not null);
        using (var process = Process.GetProcessById(first!.Id))
        {
            process.Kill();
        }

        await Eventually.BeTrueAsync(
            () => Task.FromResult(instance.Processes.Find("kept") is { } next && next.Id != first.Id));
        Assert.Contains("ended with status 137, starts again", instance.LogTail("kept"), StringComparison.Ordinal);

        await instance.Processes.StopAsync("kept", InstanceProcesses.Terminate, TimeSpan.FromSeconds(5), default);
        Assert.Empty(instance.Processes.All());
    }

    [Fact]
    public async Task A_long_log_is_rotated_while_its_writer_continues()
    {
        var instance = new InstanceDirectory(Path.Combine(_folder, "talking"));
        var log = instance.GetLogPath("talker");
        instance.Processes.Start(new DetachedStart
        {
            Name = "talker",
            Command = ["sh", "-c", "while sleep 0.01; do echo a line of the log; done"],
            LogPath = log,
            WorkingDirectory = "/",
            Environment = new Dictionary<string, string>(),
        });
        LogRotation.Start(instance, maxBytes: 1_000, intervalSeconds: 0.1);

        await Eventually.BeTrueAsync(
            () => Task.FromResult(new FileInfo(log + ".1") is { Exists: true, Length: > 1_000 }));

        // Assert on the text that matched, because the log may be rotated again a moment later.
        var text = await Eventually.ReadAsync(() => File.ReadAllTextAsync(log), read => read.Length is > 0 and < 900);
        Assert.StartsWith("a line of the log\n", text, StringComparison.Ordinal);
        foreach (var name in new[] { LogRotation.Name, "talker" })
        {
            await instance.Processes.StopAsync(name, InstanceProcesses.Terminate, TimeSpan.FromSeconds(5), default);
        }
    }

    [Fact]
    public async Task Ports_and_secrets_are_remembered_and_secrets_are_private()
    {
        var first = new InstanceDirectory(_folder);
        var port = await first.Ports.AssignAsync("redis", default);
        var secret = first.Secret("redis");
        first.SaveState();

        var second = new InstanceDirectory(_folder);

        Assert.Equal(port, second.Ports.Get("redis"));
        Assert.Equal(secret, second.Secret("redis"));
        Assert.Equal(OwnerOnly, File.GetUnixFileMode(Path.Combine(_folder, "secrets", "secrets.json")));
    }

    [Fact]
    public void Keys_are_created_once_and_other_keys_are_kept()
    {
        var instance = new InstanceDirectory(_folder);
        var clear = ApiKeyFile.Ensure(instance);
        var hashed = instance.Load<HashedKeys>("config/keys.json")!;
        var partner = hashed.Keys[0] with { Client = "partner", Sha256 = new string('0', 64) };
        instance.Save("config/keys.json", hashed with { Keys = [partner, .. hashed.Keys] });

        var again = ApiKeyFile.Ensure(instance);

        Assert.Equal(clear, again);
        var clients = instance.Load<HashedKeys>("config/keys.json")!.Keys.Select(key => key.Client).ToArray();
        Assert.Contains("partner", clients);
        Assert.Contains(hashed.Keys[0].Client, clients);
        var served = File.ReadAllText(ApiKeyFile.HashedPath(instance));
        Assert.DoesNotContain(clear["storefront"], served, StringComparison.Ordinal);
        Assert.Equal(OwnerOnly, File.GetUnixFileMode(ApiKeyFile.ClearPath(instance)));
    }

    [Fact]
    public void A_revoked_key_is_not_restored_by_a_backup_or_a_restart()
    {
        var instance = new InstanceDirectory(_folder);
        var clear = ApiKeyFile.Ensure(instance);
        var hashed = instance.Load<HashedKeys>("config/keys.json")!.Keys;
        var leaked = hashed.Single(key => key.Client == "admin");
        instance.Save("config/keys.json", new HashedKeys { Keys = [.. hashed.Except([leaked])] });
        var output = new List<string>();

        _ = new InstanceFiles(instance).ReadSecrets();
        var again = ApiKeyFile.Ensure(instance, output.Add);

        var now = instance.Load<HashedKeys>("config/keys.json")!.Keys;
        Assert.NotEqual(leaked.Sha256, now.Single(key => key.Client == "admin").Sha256);
        Assert.Equal("admin", Assert.Single(again.Except(clear)).Key);
        Assert.StartsWith("the key of admin was revoked", Assert.Single(output), StringComparison.Ordinal);
        Assert.Equal(again, ApiKeyFile.Ensure(instance));
    }

    [Fact]
    public void An_installation_without_a_browser_key_gets_one_for_local_pages()
    {
        var instance = new InstanceDirectory(_folder);
        ApiKeyFile.Ensure(instance);
        var clear = instance.Load<SortedDictionary<string, string>>("secrets/keys.json")!;
        clear.Remove("browser");
        instance.Save("secrets/keys.json", clear);
        var hashed = instance.Load<HashedKeys>("config/keys.json")!;
        var others = hashed.Keys.Where(key => key.Client != "browser").ToArray();
        instance.Save("config/keys.json", hashed with { Keys = others });

        Assert.True(ApiKeyFile.Ensure(instance).ContainsKey("browser"));

        var key = instance.Load<HashedKeys>("config/keys.json")!.Keys.Single(key => key.Client == "browser");
        Assert.Equal(["collect"], key.Scopes);
        Assert.Equal(["http://localhost:*", "http://127.0.0.1:*"], key.Origins!);
    }

    [Fact]
    public void A_program_copy_is_updated_after_a_build_without_affecting_running_processes()
    {
        var build = Directory.CreateDirectory(Path.Combine(_folder, "build")).FullName;
        var copy = Path.Combine(_folder, "copy");
        File.WriteAllText(Path.Combine(build, "same.dll"), "same");
        File.WriteAllText(Path.Combine(build, "old.dll"), "old");
        ProgramCopy.Update(build, copy);
        using var mapped = File.OpenRead(Path.Combine(copy, "same.dll"));
        File.Delete(Path.Combine(build, "old.dll"));
        File.WriteAllText(Path.Combine(build, "new.dll"), "new");
        File.WriteAllText(Path.Combine(build, "same.dll"), "changed");

        ProgramCopy.Update(build, copy);

        Assert.Equal(["new.dll", "same.dll"], Directory.GetFiles(copy).Select(Path.GetFileName).Order());
        Assert.Equal("changed", File.ReadAllText(Path.Combine(copy, "same.dll")));
        using var reader = new StreamReader(mapped);
        Assert.Equal("same", reader.ReadToEnd());
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static int Start(
        InstanceDirectory instance, string name, bool comesBack = false) => instance.Processes.Start(new DetachedStart
    {
        AutoRestart = comesBack,
        Name = name,
        Command = ["sleep", "60"],
        LogPath = instance.GetLogPath(name),
        WorkingDirectory = instance.Root,
        Environment = new Dictionary<string, string>(),
    });

    private sealed record HashedKeys
    {
        public IReadOnlyList<HashedKey> Keys { get; init; } = [];
    }
}
