using System.Globalization;
using System.Runtime.CompilerServices;
using Dapper;
using Ecom.Cli.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>
/// The base class for tests of how many rows a service's queries read from large tables. The service is built but not
/// started, so that nothing else queries its database.
/// </summary>
/// <param name="backends">Provides the servers.</param>
/// <param name="schema">The service's schema, for example <c>feature_store</c>.</param>
/// <param name="add">The service's Add method.</param>
public abstract class PlanTests(Backends backends, string schema, Action<WebApplicationBuilder> add)
    : IClassFixture<Backends>, IAsyncLifetime
{
    /// <summary>The number of rows in a page.</summary>
    protected const int Page = 50;

    /// <summary>The maximum number of rows that a query may read for one page, far fewer than a table has.</summary>
    protected const int MaxRows = 20 * Page;

    private const int DefaultRows = 20_000;

    private readonly List<string> _costly = [];
    private WebApplication _service = null!;
    private PooledVirtualHost _broker = null!;

    /// <summary>
    /// Gets the number of rows in a growing table: 20,000, or a multiple of it set by <c>ECOM_TEST_PLAN_ROWS</c>.
    /// </summary>
    protected static int Many { get; } = int.Parse(
        Environment.GetEnvironmentVariable("ECOM_TEST_PLAN_ROWS") ?? $"{DefaultRows}", CultureInfo.InvariantCulture);

    /// <summary>Gets the spacing of rows whose number does not grow with history, such as open items.</summary>
    protected static int Rare => Many / 20;

    /// <summary>Gets the log of query plans executed on <see cref="Database"/>.</summary>
    protected PlanLog Plans { get; } = new();

    /// <summary>The service's database.</summary>
    protected NpgsqlDataSource Database { get; private set; } = null!;

    /// <summary>Gets the service's own connection string.</summary>
    protected string ConnectionString => _service.Configuration.GetConnectionString("Postgres")!;

    /// <summary>The service's clock.</summary>
    protected virtual TimeProvider Clock => TimeProvider.System;

    /// <summary>SQL that fills the service's tables with <see cref="Many"/> rows each.</summary>
    protected abstract string Fill { get; }

    /// <inheritdoc />
    public async Task InitializeAsync()
    {
        _broker = await backends.BorrowVirtualHostAsync("plans");

        // Disables triggers and foreign key checks, which are slow for each row.
        var database = await backends.CreateFilledDatabaseAsync(
            schema, $"set session_replication_role = replica; {Fill}; analyze;");
        Database = Plans.Connect(database.AdministratorConnectionString, database.Schema);

        var builder = WebApplication.CreateSlimBuilder();
        builder.Configuration.AddInMemoryCollection(new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = database.ConnectionString,
            ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = _broker.Address.ToString(),
            ["Services:Training"] = AbsentService.Address,
            ["Privacy:HashKey"] = Convert.ToBase64String(new byte[32]),
        });
        add(builder);
        builder.Services.AddSingleton(Database).AddSingleton(Clock);
        _service = builder.Build();
    }

    /// <inheritdoc />
    public async Task DisposeAsync()
    {
        await _service.DisposeAsync();
        _broker.Dispose();
        await Database.DisposeAsync();
        Plans.Dispose();

        // Each test has its own copy, and large copies must not accumulate until the class finishes.
        if (Many > DefaultRows)
        {
            var name = new NpgsqlConnectionStringBuilder(Database.ConnectionString).Database!;
            await ServiceDatabase.DropAsync(backends.PostgresAdministrator, name, role: null);
        }

        Assert.True(_costly.Count == 0, string.Join('\n', _costly));
    }

    /// <summary>Resolves a component of the service.</summary>
    protected T Get<T>()
        where T : notnull => _service.Services.GetRequiredService<T>();

    /// <summary>Runs SQL on the service's database.</summary>
    protected async Task RunAsync(string sql)
    {
        await using var connection = await Database.OpenConnectionAsync();
        await connection.ExecuteAsync(sql);
    }

    /// <summary>
    /// Fails the test if a statement reads or sorts much more than a page. All such statements are reported together at
    /// the end of the test, because refilling large tables takes minutes.
    /// </summary>
    protected async Task AssertCheapAsync<TStore>(
        Func<TStore, Task> read, [CallerArgumentExpression(nameof(read))] string what = "", int max = MaxRows)
        where TStore : notnull
    {
        var store = Get<TStore>();
        var rows = await Plans.MeasureRowsAsync(() => read(store));
        Assert.NotEmpty(rows);
        _costly.AddRange(
            rows.Where(node => node.Rows > max).Select(node => $"{what}: {node.Node} reads {node.Rows} rows."));
    }
}
