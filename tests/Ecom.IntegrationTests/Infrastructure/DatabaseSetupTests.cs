using Dapper;
using Ecom.Cli.Infrastructure;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

public sealed class DatabaseSetupTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_new_service_gets_its_role_and_schema_in_an_existing_database()
    {
        var server = (await backends.CreateEmptyDatabaseAsync("ingestion")).AdministratorConnectionString;
        var database = new NpgsqlConnectionStringBuilder(server).Database!;
        var (old, added) = (CreateOwner("old"), CreateOwner("added"));
        await ServiceDatabase.EnsureAsync(server, database, [old], default);
        await QueryAsync(old, "create table orders as select 'kept' as id");

        await ServiceDatabase.EnsureAsync(server, database, [old, added], default);

        Assert.Equal("kept", await QueryAsync(old, "select id from orders"));
        Assert.Equal("added", await QueryAsync(added, "create table orders (); select current_schema()"));
        await Assert.ThrowsAsync<PostgresException>(() => QueryAsync(added, "select id from old.orders"));

        static SchemaOwner CreateOwner(string schema) => new(schema, $"ecom_{Guid.NewGuid():N}", "it's; secret");

        async Task<string?> QueryAsync(SchemaOwner owner, string sql)
        {
            await using var connection =
                new NpgsqlConnection(owner.GetConnectionString($"{server};Pooling=false", database));
            return await connection.ExecuteScalarAsync<string>(sql);
        }
    }
}
