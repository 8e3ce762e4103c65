using System.Reflection;
using System.Text;
using Dapper;
using Ecom.Hosting;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Logging;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

public sealed class MigratorTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private const string Index = "create index concurrently if not exists ix_new on notes (id);";
    private const string ValidIndexes =
        "select indexrelid::regclass::text from pg_index where indrelid = 'notes'::regclass and indisvalid";

    private NpgsqlDataSource _database = null!;
    private NpgsqlConnection _other = null!;

    private ServiceLog Log { get; } = new();

    public async Task InitializeAsync()
    {
        var made = await backends.CreateEmptyDatabaseAsync("sample");
        _database = NpgsqlDataSource.Create(made.ConnectionString);
        _other = await _database.OpenConnectionAsync();
        await MigrateAsync();
        await _other.ExecuteAsync("create table notes (id int); insert into notes values (1), (1)");
    }

    public async Task DisposeAsync()
    {
        await _other.DisposeAsync();
        await _database.DisposeAsync();
    }

    [Fact]
    public async Task A_migration_may_take_longer_than_any_other_statement()
    {
        var made = await backends.CreateEmptyDatabaseAsync("sample");
        await using var hurried = NpgsqlDataSource.Create($"{made.ConnectionString};Command Timeout=2");

        await MigrateAsync(hurried, ["select pg_sleep(3)"]);
    }

    [Fact]
    public async Task A_migration_that_waits_for_a_long_query_lets_other_queries_pass_and_tries_again()
    {
        await _other.ExecuteAsync("begin; select count(*) from notes");
        var migration = MigrateAsync("insert into notes values (2); alter table notes add column body text");
        await BlockedSessions.WaitAsync(_other);

        await using var request = await _database.OpenConnectionAsync();
        Assert.Equal(2, await request.ExecuteScalarAsync<int>("select count(*) from notes"));
        await Log.WaitAsync("000.sql waits for a table");
        await _other.ExecuteAsync("commit");
        await migration;

        Assert.Equal(3, await request.ExecuteScalarAsync<int>("select count(*) from notes where body is null"));
    }

    [Fact]
    public async Task While_an_index_is_built_the_previous_release_starts_and_writes_and_other_replicas_wait()
    {
        const string Script = $"-- Replaces the index.\n{Index}\ndrop index concurrently if exists ix_old;\n";
        await _other.ExecuteAsync("create index ix_old on notes (id)");
        await _other.ExecuteAsync("begin; insert into notes values (2)");
        var replicas = Task.WhenAll(MigrateAsync(Script), MigrateAsync(Script));
        await BlockedSessions.WaitAsync(_other);

        await MigrateAsync();
        await using var request = await _database.OpenConnectionAsync();
        await request.ExecuteAsync("insert into notes values (3)");
        await _other.ExecuteAsync("commit");
        await replicas;

        Assert.Equal(["ix_new"], await _other.QueryAsync<string>(ValidIndexes));
    }

    [Fact]
    public async Task An_index_whose_build_failed_is_built_again()
    {
        const string Script = "create unique index concurrently if not exists ix_new on notes (id)";
        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => MigrateAsync(Script));
        await _other.ExecuteAsync("delete from notes");

        await MigrateAsync(Script);

        Assert.Contains("000.sql failed: 23505", error.Message, StringComparison.Ordinal);
        Assert.Equal(["ix_new"], await _other.QueryAsync<string>(ValidIndexes));
    }

    [Fact]
    public async Task A_release_accepts_a_schema_that_a_later_one_migrated()
    {
        const string Insert = "insert into notes values (2)";
        await MigrateAsync(Insert, "alter table notes add column body text");

        await MigrateAsync(Insert);

        Assert.Equal(3, await _other.ExecuteScalarAsync<int>("select count(*) from notes where body is null"));
    }

    private Task MigrateAsync(params string[] scripts) => MigrateAsync(_database, scripts);

    private async Task MigrateAsync(NpgsqlDataSource database, string[] scripts)
    {
        using var logs = new LoggerFactory([Log]);
        var migrator = new Migrator(
            new Release(scripts), database, new ServiceIdentity("sample"), logs.CreateLogger<Migrator>());
        await Task.Run(() => migrator.StartAsync(default)).WaitAsync(TimeSpan.FromMinutes(2));
    }

    private sealed class Release(string[] scripts) : Assembly
    {
        public override string[] GetManifestResourceNames() =>
            [.. scripts.Select((_, number) => $"Sample.Migrations.{number:000}.sql")];

        public override Stream GetManifestResourceStream(string name) =>
            new MemoryStream(Encoding.UTF8.GetBytes(scripts[Array.IndexOf(GetManifestResourceNames(), name)]));
    }
}
