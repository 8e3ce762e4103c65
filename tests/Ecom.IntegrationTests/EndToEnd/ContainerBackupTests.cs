using Dapper;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Setup;
using Ecom.Console;
using Ecom.Ingestion;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Backs up and restores an installation that the command did not start.</summary>
[Trait("Category", "System")]
public sealed class ContainerBackupTests(ManagedServers servers) : IClassFixture<ManagedServers>
{
    [Fact]
    public async Task A_stopped_shop_is_replaced_with_read_only_secrets_and_its_revoked_keys_stay_revoked()
    {
        var secrets = await servers.InstallAsync();
        var (mounted, backup) = (Mount(secrets), "");
        await (await StartIngestionAsync(secrets)).DisposeAsync();
        await using (var console = await StartConsoleAsync(secrets))
        {
            using var client = console.CreateClient("admin");
            using var created = await client.PostAsJsonAsync("/v1/keys", new { name = "a", scopes = new[] { "view" } });
            created.EnsureSuccessStatusCode();
            backup = await servers.BackUpAsync(new ContainerFiles(mounted));
            await AssertFailsAsync("ecom_console", () => servers.RestoreAsync(backup, mounted, replace: true));
        }

        await AssertFailsAsync("--replace", () => servers.RestoreAsync(backup, mounted));
        await servers.ReadAsync<int>("""
            update console.api_keys set revoked_at = now();
            insert into console.sign_in_policy (require_second_factor) values (true);
            insert into ingestion.shared_settings values ('keys', '[{}]'), ('shop', '{"name":"Newer"}')
            """);
        await using var biTool = await ConnectBiToolAsync();

        await servers.RestoreAsync(backup, mounted, replace: true);

        Assert.Equal(0, await servers.ReadAsync<int>("select count(*) from console.signing_key"));
        await Assert.ThrowsAnyAsync<NpgsqlException>(() => biTool.ExecuteAsync("select 1"));

        // A restore is repeated before any service has started.
        await servers.RestoreAsync(backup, mounted, replace: true);
        await (await StartConsoleAsync(secrets)).DisposeAsync();
        await (await StartIngestionAsync(secrets)).DisposeAsync();
        Assert.True(await servers.ReadAsync<bool>("select revoked_at is not null from console.api_keys"));
        Assert.True(await servers.ReadAsync<bool>("select require_second_factor from console.sign_in_policy"));
        Assert.Equal("keys", await servers.ReadAsync<string>(
            "select string_agg(name, ',') from ingestion.shared_settings"));
        Assert.Equal(1, await servers.ReadAsync<int>("select count(*) from pg_database where datname ~ '^ecom'"));
    }

    [Fact]
    public async Task A_new_installation_starts_only_with_the_secrets_of_a_finished_restore()
    {
        var lost = await servers.InstallAsync();
        lost.Replace(hashKey: Convert.ToBase64String([.. Enumerable.Repeat(byte.MaxValue, 32)]));
        await ManagedServers.SetUpAsync(lost);
        await (await StartIngestionAsync(lost)).DisposeAsync();
        var backup = await servers.BackUpAsync(new ContainerFiles(lost));
        var secrets = await servers.InstallAsync();
        await (await StartIngestionAsync(secrets)).DisposeAsync();
        var outdated = Mount(secrets);
        await AssertFailsAsync("--secrets-only", () => servers.RestoreAsync(backup, outdated));

        var restore = await DataRestore.PrepareAsync(
            new ContainerFiles(secrets), backup, new RestoreOptions { SecretsOnly = true }, _ => { }, default);
        await restore.RestoreFilesAsync(default);
        await servers.RestoreAsync(backup, Mount(secrets), replace: true);

        // The keys of the replaced shop must not open the restored one.
        Assert.Equal("kept/pause", await servers.ReadAsync<string>(
            "select string_agg(name, ',') from ingestion.restore_files"));
        Assert.Equal((lost.HashKey, lost.KeyFile), (secrets.HashKey, secrets.KeyFile));
        await AssertFailsAsync("not the key of the restored shop", () => StartIngestionAsync(outdated));
        await servers.ReadAsync<int>(string.Concat(
            secrets.Owners.Select(owner => $"update {owner.Schema}.restore_state set stage = 'switching';")));
        await AssertFailsAsync("interrupted", () => StartIngestionAsync(secrets));
        await AssertFailsAsync("interrupted", () => servers.BackUpAsync(new ContainerFiles(secrets)));
    }

    [Fact]
    public async Task A_restore_without_the_privacy_key_says_beforehand_that_events_sent_again_count_twice()
    {
        var properties = new { product_id = "mug" };
        var view = new { @event = "Product Viewed", messageId = "first", userId = "ann", properties };
        var lost = await servers.InstallAsync();
        lost.Replace(hashKey: Convert.ToBase64String([.. Enumerable.Repeat(byte.MaxValue, 32)]));
        await ManagedServers.SetUpAsync(lost);
        await SendAsync(lost);
        var backup = await servers.BackUpAsync(new ContainerFiles(lost));
        var (secrets, said) = (await servers.InstallAsync(), "");
        var options = new RestoreOptions { WithoutSecrets = true, Replace = true };

        var restore = await DataRestore.PrepareAsync(new ContainerFiles(secrets), backup, options, Report, default);
        await servers.RunAsync(restore, secrets);

        Assert.Matches("accepted", await SendAsync(secrets));
        Assert.Matches("(?s)erasures.*paused.*unreadable.*count twice", said);

        void Report(string line) => said += line;

        async Task<string> SendAsync(SecretsFolder folder)
        {
            await using var ingestion = await StartIngestionAsync(folder);
            using var client = ingestion.CreateClient("admin");
            using var response = await client.PostAsJsonAsync("/v1/track", view);
            return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        }
    }

    private static async Task AssertFailsAsync(string reason, Func<Task> action) =>
        Assert.Contains(reason, (await Assert.ThrowsAnyAsync<Exception>(action)).Message, StringComparison.Ordinal);

    // Returns the part of the secrets that the command's pod sees.
    private SecretsFolder Mount(SecretsFolder secrets)
    {
        var copy = Directory.CreateDirectory(Path.Combine(servers.CreatePath(), "cli"));
        foreach (var file in new DirectoryInfo(Path.Combine(secrets.Root, "cli")).GetFiles())
        {
            file.CopyTo(Path.Combine(copy.FullName, file.Name));
        }

        return new SecretsFolder(copy.Parent!.FullName);
    }

    private async Task<NpgsqlConnection> ConnectBiToolAsync()
    {
        await using var administrator = new NpgsqlConnection(servers.Database);
        await administrator.OpenAsync();
        var password = await new BiLogin(administrator).EnableAsync(default);
        var tool = new NpgsqlConnection($"{servers.Database};Username=ecom_bi;Password={password}");
        await tool.OpenAsync();
        return tool;
    }

    private Task<ServiceHost> StartIngestionAsync(SecretsFolder secrets) =>
        servers.StartAsync(secrets, "ingestion", builder => builder.AddIngestion(), app => app.MapIngestion());

    private Task<ServiceHost> StartConsoleAsync(SecretsFolder secrets) =>
        servers.StartAsync(secrets, "console", builder => builder.AddConsole(), app => app.MapConsole());
}
