using System.Diagnostics;
using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Hosting;
using Ecom.OnlineState;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>Redis starts from a file that a crash truncated, and never executes half a transaction.</summary>
public sealed class RedisFileTests(Backends backends) : IClassFixture<Backends>
{
    private const string Options = ",allowAdmin=true,connectTimeout=60000,asyncTimeout=60000";
    private const string Commands = "appendonly.aof.1.incr.aof";

    // Given only this file, Redis' checker would mistake it for a manifest, because a line starts with "file".
    private const string Complete = "*3\r\n$3\r\nSET\r\n$4\r\nkept\r\n$5\r\nfiled\r\n";
    private const string Half = "*1\r\n$5\r\nMULTI\r\n*2\r\n$4\r\nINCR\r\n$4\r\nhalf\r\n*2\r\n$4\r\nIN";

    // After a power cut, a file can have its new length without the new content.
    private const string Zeros = "\0\0\0\0\0\0\0\0";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_unfinished_write_is_truncated(bool isPowerCut)
    {
        var redis = await backends.StartOwnRedisAsync();
        await redis.KillAsync();
        var files = redis.ReadFiles();
        files[Commands] = Encoding.ASCII.GetBytes(Complete + (isPowerCut ? Zeros : Half));
        redis.ReplaceFiles(files);

        for (var start = 1; start <= 2; start++)
        {
            await redis.StartAsync();
            await using var client = await ConnectionMultiplexer.ConnectAsync(redis.Configuration + Options);
            var database = client.GetDatabase();
            await database.ScriptEvaluateAsync("redis.call('INCR', 'starts') redis.call('INCR', 'other')");

            Assert.Equal(
                ["filed", RedisValue.Null, start], await database.StringGetAsync(["kept", "half", "starts"]));
            await redis.StopAsync();
        }
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("aof-load-truncated yes", false)]
    public async Task Only_a_file_that_may_hold_half_a_transaction_is_rewritten_before_a_checkpoint(
        string settings, bool isRecordedImmediately)
    {
        var redis = await backends.StartOwnRedisAsync();
        await redis.KillAsync();
        redis.Configure(settings);
        await redis.StartAsync();
        await using var client = await ConnectionMultiplexer.ConnectAsync(redis.Configuration + Options);
        var epochs = new RedisEpoch(client, new ServiceIdentity("noting"));
        var epoch = await epochs.ReadAsync();
        var checkpoints = new CheckpointStore(client, epochs);
        Task<bool> NoteAsync() => checkpoints.TrySaveAsync("position", 7, epoch);

        Assert.Equal(isRecordedImmediately, await NoteAsync());
        await Eventually.BeTrueAsync(NoteAsync);
        var saved = Assert.Single(await checkpoints.LoadAsync("position", await epochs.ReadPrimariesAsync()));
        Assert.Equal(new Checkpoint(7, epoch), saved);
    }

    [Fact]
    public async Task The_container_script_also_truncates_the_file_and_forwards_a_stop_signal()
    {
        await DebianPackages.EnsureAsync([RedisServer.Name], _ => { }, default);
        var data = Directory.CreateTempSubdirectory("ecom-redis-");
        var files = data.CreateSubdirectory("appendonlydir").FullName;
        await File.WriteAllTextAsync(Path.Combine(files, Commands), Complete + Half);
        await File.WriteAllTextAsync(Path.Combine(files, "appendonly.aof.manifest"), $"file {Commands} seq 1 type i\n");
        var start = new ProcessStartInfo("sh",
        [
            Path.Combine(Repository.Root, "deploy/compose/redis.sh"), DebianPackages.RedisProgram,
            Path.Combine(Repository.Root, "deploy/settings/redis.conf"),
            "--port", "0", "--unixsocket", "socket", "--logfile", "log",
        ])
        {
            WorkingDirectory = data.FullName,
            Environment = { ["REDISCLI_AUTH"] = "test" },
        };
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        Task<string> LogAsync() => File.ReadAllTextAsync(Path.Combine(data.FullName, "log"));

        await File.WriteAllTextAsync(Path.Combine(data.FullName, "log"), "");
        using var script = Process.Start(start)!;
        try
        {
            await Eventually.ReadAsync(LogAsync, log => log.Contains("to accept conn", StringComparison.Ordinal));
            Assert.Equal(Complete, await File.ReadAllTextAsync(Path.Combine(files, Commands)));
            await ExternalCommand.RunAsync("sh", ["-c", $"kill {script.Id}"], default);
            await script.WaitForExitAsync(limit.Token);
            Assert.Contains("ready to exit", await LogAsync(), StringComparison.Ordinal);
        }
        finally
        {
            script.Kill(entireProcessTree: true);
            data.Delete(recursive: true);
        }
    }
}
