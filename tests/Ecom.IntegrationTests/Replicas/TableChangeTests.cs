using Dapper;
using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Ecom.IntegrationTests.Storage;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Replicas;

/// <summary>A committed change wakes the jobs that watch its table, whichever session made it.</summary>
public sealed class TableChangeTests(Backends backends) : IClassFixture<Backends>
{
    private const string Insert = "insert into shared_settings (name, value) values ('a', '1')";

    [Theory]
    [InlineData(Insert, "shared_settings")]
    [InlineData("update shared_settings set value = '2'", "shared_settings")]
    [InlineData("with gone as (delete from shared_settings returning 1) select from gone", "shared_settings")]
    [InlineData("update shared_settings set value = '2' where false", "")]
    [InlineData($"begin; {Insert}; rollback", "")]
    [InlineData("insert into leases values ('job', 'another', now() + interval '1 hour')", "leases")]
    [InlineData("insert into leases values ('job', 'another', now() - interval '1 hour')", "")]
    [InlineData("insert into leases values ('job', 'this', now() + interval '1 hour')", "")]
    public async Task Only_a_committed_change_gives_its_table_a_new_version(string sql, string table)
    {
        await using var connection = await OpenAsync(await backends.CreateDatabaseAsync("training"));
        await connection.ExecuteAsync("insert into shared_settings (name, value) values ('known', '1')");
        var before = await ReadVersionsAsync(connection);

        await connection.ExecuteAsync(sql);

        var changed = (await ReadVersionsAsync(connection)).Except(before).Select(one => one.Table);
        Assert.Equal(table, string.Concat(changed));
    }

    [Fact]
    public async Task Writers_do_not_wait_for_each_other_and_a_late_commit_counts()
    {
        var database = await backends.CreateDatabaseAsync("training");
        await using var slow = await OpenAsync(database);
        await using var quick = await OpenAsync(database);
        await slow.ExecuteAsync($"begin; {Insert}");
        await quick.ExecuteAsync($"set lock_timeout = '1ms'; {Insert.Replace("'a'", "'b'", StringComparison.Ordinal)}");
        var before = await ReadVersionsAsync(quick);

        await slow.ExecuteAsync("commit");

        Assert.Equal("shared_settings", Assert.Single((await ReadVersionsAsync(quick)).Except(before)).Table);
    }

    [Fact]
    public async Task A_change_wakes_a_job_behind_a_pooler()
    {
        var database = await backends.CreateEmptyDatabaseAsync(FollowingService.Name);
        await using var service = await StartAsync(await backends.StartOwnPgBouncerAsync(database));
        await using var other = await OpenAsync(database);
        var job = service.Services.GetRequiredService<SettingsJob>();
        await Eventually.BeTrueAsync(() => job.Notifications > 0);
        var before = job.Notifications;

        await other.ExecuteAsync(Insert);

        await Eventually.BeTrueAsync(() => job.Notifications > before);
    }

    [Fact]
    public async Task A_change_that_is_not_reported_is_found_later()
    {
        var database = await backends.CreateEmptyDatabaseAsync(FollowingService.Name);
        await using var service = await StartAsync(database.ConnectionString);
        await using var other = await OpenAsync(database);
        var job = service.Services.GetRequiredService<SettingsJob>();
        await Eventually.BeTrueAsync(() => job.Notifications > 0 && job.Cycles > 3);

        await other.ExecuteAsync($"alter table shared_settings disable trigger user; {Insert}");

        await Eventually.BeTrueAsync(() => job.Value == "1");
    }

    private static Task<ServiceHost> StartAsync(string database) => ServiceHost.StartAsync(
        builder => builder.AddServiceDefaults(FollowingService.Name).AddPostgres(typeof(ServiceHost).Assembly)
            .Services.AddHosted<SettingsJob>(),
        app => app.MapServiceDefaults(),
        new Dictionary<string, string?> { ["ConnectionStrings:Postgres"] = database });

    private static async Task<NpgsqlConnection> OpenAsync(TestDatabase database)
    {
        var connection = new NpgsqlConnection(database.ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        return connection;
    }

    private static Task<IEnumerable<(string Table, string Version)>> ReadVersionsAsync(NpgsqlConnection connection) =>
        connection.QueryAsync<(string, string)>(TableChanges.Versions, new { Instance = "this" });

    private sealed class SettingsJob(NpgsqlDataSource database) : Job(TimeSpan.FromMilliseconds(10))
    {
        public string? Value { get; private set; }

        public override IReadOnlyList<string> Tables => ["shared_settings"];

        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (await WaitAsync(stoppingToken))
            {
                Value = await database.ExecuteScalarAsync<string>(
                    "select value from shared_settings where name = 'a'", null, stoppingToken);
            }
        }
    }
}
