using Dapper;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

public sealed class StatusTests : IAsyncLifetime
{
    private readonly InstanceDirectory _instance = new(Path.Combine(Repository.OwnTestInstances, "status"));

    public Task InitializeAsync() => _instance.Ports.AssignAsync(PostgresServer.Name, default);

    public Task DisposeAsync() => EcomSystem.RemoveAsync(_instance.Root, default);

    [Fact]
    public async Task The_memory_of_PostgreSQL_includes_that_of_its_sessions()
    {
        var server = new PostgresServer(_instance, durable: false);
        await server.StartAsync(default);
        await using var session = new NpgsqlConnection($"{server.ConnectionString};Pooling=false");
        await session.OpenAsync();
        var before = await ReadAsync();

        await session.ExecuteAsync("select length(set_config('my.text', repeat('x', 50000000), false))");

        Assert.InRange(await ReadAsync() - before, 35_000_000, 250_000_000);

        async Task<long> ReadAsync() => (await new EcomSystem(_instance).StatusAsync(default))
            .Single(process => process.Name == PostgresServer.Name).MemoryBytes;
    }
}
