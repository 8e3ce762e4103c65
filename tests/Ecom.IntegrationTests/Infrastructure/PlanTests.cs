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
/// Tests of what the statements of a service read from full tables. The service is built and never started, so that
/// nothing else asks its database meanwhile.
/// </summary>
/// <param name="backends">Where the service gets its servers.</param>
/// <param name="schema">The service's schema, for example <c>feature_store</c>.</param>
/// <param name="add">The service's Add method.</param>
public abstract class PlanTests(Backends backends, string schema, Action<WebApplicationBuilder> add)
    : IClassFixture<Backends>, IAsyncLifetime
{
    /// <summary>Rows of a page.</summary>
    protected const int Page = 50;

    /// <summary>What belongs to the rows of a page; far from all that there is.</summary>
    protected const int Most = 20 * Page;

    private const int Usual = 20_000;

    private readonly List<string> _costly = [];
    private WebApplication _service = null!;
    private LentVirtualHost _broker = null!;

    /// <summary>Rows of a table that grows: 20,000, or the multiple of it in <c>ECOM_TEST_PLAN_ROWS</c>.</summary>
    protected static int Many { get; } = int.Parse(
        Environment.GetEnvironmentVariable("ECOM_TEST_PLAN_ROWS") ?? $"{Usual}", CultureInfo.InvariantCulture);

    /// <summary>One row in so many is of a kind that does not grow with history, such as what is open.</summary>
    protected static int Rare => Many / 20;

    /// <summary>Tells the plans of what runs on <see cref="Database"/>.</summary>
    protected PlanLog Plans { get; } = new();

    /// <summary>The service's database.</summary>
    protected NpgsqlDataSource Database { get; private set; } = null!;

    /// <summary>How the service itself connects.</summary>
    protected string ConnectionString => _service.Configuration.GetConnectionString("Postgres")!;

    /// <summary>The service's clock.</summary>
    protected virtual TimeProvider Clock => TimeProvider.System;

    /// <summary>SQL that fills the service's tables with <see cref="Many"/> rows each.</summary>
    protected abstract string Fill { get; }

    /// <inheritdoc />
    public async Task InitializeAsync()
    {
        _broker = await backends.BorrowVirtualHostAsync("plans");

        // Without triggers and checks of foreign keys, which take their time for each row.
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

        // Each test has a copy of its own: large ones must not pile up until the class is done.
        if (Many > Usual)
        {
            var name = new NpgsqlConnectionStringBuilder(Database.ConnectionString).Database!;
            await ServiceDatabase.DropAsync(backends.PostgresAdministrator, name, role: null);
        }

        Assert.True(_costly.Count == 0, string.Join('\n', _costly));
    }

    /// <summary>A part of the service.</summary>
    protected T Get<T>()
        where T : notnull => _service.Services.GetRequiredService<T>();

    /// <summary>Runs SQL on the service's database.</summary>
    protected async Task RunAsync(string sql)
    {
        await using var connection = await Database.OpenConnectionAsync();
        await connection.ExecuteAsync(sql);
    }

    /// <summary>
    /// Fails the test if a statement reads or sorts much more than a page. It fails at its end and names all such
    /// statements, since filling large tables again takes minutes.
    /// </summary>
    protected async Task AssertCheapAsync<TStore>(
        Func<TStore, Task> read, [CallerArgumentExpression(nameof(read))] string what = "", int most = Most)
        where TStore : notnull
    {
        var store = Get<TStore>();
        var rows = await Plans.RowsOfAsync(() => read(store));
        Assert.NotEmpty(rows);
        _costly.AddRange(
            rows.Where(node => node.Rows > most).Select(node => $"{what}: {node.Node} reads {node.Rows} rows."));
    }
}
