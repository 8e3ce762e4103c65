using Ecom.Cli.Infrastructure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

public sealed class BiViewTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    [Fact]
    public async Task The_login_reads_only_the_views_until_it_is_disabled()
    {
        await Analytics.ExecuteAsync(
            "insert into sales (occurred_at, day, kind, gross, discounts) values (now(), now(), 'order', 1300, 50)");
        await using var administrator = new NpgsqlConnection(Analytics.Database.AdministratorConnectionString);
        await administrator.OpenAsync();
        var login = new BiLogin(administrator);
        await using var tool = Connect(await login.EnableAsync(default));
        await using var session = await tool.OpenConnectionAsync();

        await Eventually.ReadAsync(
            () => ReadAsync("select concat_ws(' ', net_sales, margin, currency) from bi_sales"),
            rows => rows is ["12.50 GBP"]);
        Assert.Equal(
            ["bi_products", "bi_sale_lines", "bi_sales", "bi_visits"],
            await ReadAsync("select table_name from information_schema.tables where table_schema = 'analytics'"));
        Assert.Equal(
            ["group_id", "product_id", "sale_id"],
            await ReadAsync("""
                select distinct column_name from information_schema.columns
                where table_schema = 'analytics' and column_name like '%id'
                """));
        await ReadAsync("set default_transaction_read_only = off");
        foreach (var sql in new[] { "table sales", "delete from bi_products", "create table notes ()" })
        {
            var refused = await Assert.ThrowsAsync<PostgresException>(() => ReadAsync(sql));
            Assert.Equal(PostgresErrorCodes.InsufficientPrivilege, refused.SqlState);
        }

        await login.DisableAsync(default);
        await Assert.ThrowsAnyAsync<NpgsqlException>(() => ReadAsync("select 'open'"));
        await Assert.ThrowsAsync<PostgresException>(() => tool.ExecuteAsync("select", null, default));

        async Task<string[]> ReadAsync(string sql) =>
            [.. (await session.QueryAsync<string>(sql, null, default)).Order()];
    }

    [Fact]
    public async Task Compose_enables_the_login_while_it_has_a_password()
    {
        var (database, password) = (Analytics.Database.AdministratorConnectionString, $"{Guid.NewGuid()}");
        await using var administrator = new NpgsqlConnection(database);
        await administrator.OpenAsync();
        await using var tool = Connect(password);

        await new BiLogin(administrator).SetPasswordAsync(password, default);
        Assert.Equal(0, await tool.QuerySingleAsync<long>("select count(*) from bi_visits", null, default));

        await new BiLogin(administrator).SetPasswordAsync("", default);
        await Assert.ThrowsAsync<PostgresException>(() => tool.ExecuteAsync("select", null, default));
    }

    private NpgsqlDataSource Connect(string password) => NpgsqlDataSource.Create(
        $"{Analytics.Database.ConnectionString};Username=ecom_bi;Password={password};Pooling=false");
}
