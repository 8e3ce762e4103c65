using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class ServerDataTests : IDisposable
{
    private const string Server = "redis";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-data-");
    private readonly string? _before = Environment.GetEnvironmentVariable(ServerAccount.DataVariable);
    private readonly ServerAccount _account = new("");
    private readonly InstanceDirectory _instance;

    public ServerDataTests()
    {
        _instance = new InstanceDirectory(Path.Combine(_folder.FullName, "instance"));
        Environment.SetEnvironmentVariable(ServerAccount.DataVariable, Disk);
    }

    private string Disk => Path.Combine(_folder.FullName, "disk");

    public void Dispose()
    {
        Environment.SetEnvironmentVariable(ServerAccount.DataVariable, _before);
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Data_stays_in_the_folder_that_was_named_at_the_first_start()
    {
        var first = await _account.FolderAsync(_instance, Server, default);
        Environment.SetEnvironmentVariable(ServerAccount.DataVariable, Path.Combine(_folder.FullName, "other"));

        Assert.Equal(Path.Combine(Disk, $"ecom-{_instance.Hash}", Server), first);
        Assert.Equal(first, await _account.FolderAsync(_instance, Server, default));
        ServerAccount.Purge(_instance, Server);
        Assert.False(Path.Exists(first) || Path.Exists(Path.Combine(_instance.Root, Server)));
    }

    [Fact]
    public async Task A_folder_that_is_missing_at_a_later_start_causes_a_warning()
    {
        Assert.Null(ServerAccount.GetWarning(_instance, Server));
        var folder = await _account.FolderAsync(_instance, Server, default);
        Assert.Null(ServerAccount.GetWarning(_instance, Server));

        Directory.Delete(Disk, recursive: true);

        Assert.StartsWith(
            $"WARNING: redis starts without its data: {folder} is missing",
            ServerAccount.GetWarning(_instance, Server),
            StringComparison.Ordinal);
        ServerAccount.Purge(_instance, Server);
        Assert.Null(ServerAccount.GetWarning(_instance, Server));
    }
}
