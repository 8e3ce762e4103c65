using System.CommandLine;
using System.Net;
using System.Text;
using Ecom.Cli.Backup;
using Ecom.Cli.Commands;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Console;
using Ecom.Console.Keys;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static System.Net.HttpStatusCode;

namespace Ecom.IntegrationTests.Storage;

/// <summary>Changes the keys of a new installation through its console, and uses them in another service.</summary>
public sealed class StoredKeyTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private static readonly object _erp = new { name = "erp", scopes = new[] { Scopes.View } };

    private readonly InstanceDirectory _instance = new(Directory.CreateTempSubdirectory("ecom-keys-").FullName);
    private readonly SetClock _clock = new(DateTimeOffset.UtcNow);
    private IReadOnlyDictionary<string, string> _generated = null!;
    private TestDatabase _database = null!;
    private ServiceHost _console = null!;

    private KeyClient Client => new(new InstanceDirectory(_instance.Root));

    private ApiKeys Accepted => _console.Services.GetRequiredService<ApiKeys>();

    public async Task InitializeAsync()
    {
        _generated = ApiKeyFile.Ensure(_instance);
        _database = await backends.CreateDatabaseAsync("console");
        _console = await StartConsoleAsync();
        _instance.Save("state.json", new { console = _console.Address.Port });
    }

    public async Task DisposeAsync()
    {
        await _console.DisposeAsync();
        Directory.Delete(_instance.Root, recursive: true);
    }

    [Fact]
    public async Task A_service_learns_of_changes_and_still_has_them_after_a_restart_without_the_console()
    {
        var database = await backends.CreateEmptyDatabaseAsync(FollowingService.Name);
        await using var replica = await StartConsoleAsync();
        await using var service = await StartServiceAsync(database, replica.Address.AbsoluteUri);
        Assert.NotEqual(Unauthorized, await FollowingService.TryKeyAsync(service, _generated["checkout"]));

        var secret = await Client.CreateAsync(_erp, default);
        await WaitAsync(service, secret, OK);
        await Client.RevokeAsync("checkout", default);
        await WaitAsync(service, _generated["checkout"], Unauthorized);

        await using var restarted = await StartServiceAsync(database, AbsentService.Address);
        Assert.Equal(OK, await FollowingService.TryKeyAsync(restarted, secret));
        Assert.Equal(Unauthorized, await FollowingService.TryKeyAsync(restarted, _generated["checkout"]));
    }

    [Fact]
    public async Task Only_a_services_key_may_follow_and_a_rejected_service_says_so()
    {
        await using var service = await StartServiceAsync(
            await backends.CreateEmptyDatabaseAsync(FollowingService.Name), _console.Address.AbsoluteUri, "ops");
        using var client = service.CreateClient();

        await Eventually.ReadAsync(
            () => client.GetStringAsync("/health/ready"),
            health => health.Contains("Cannot read the API keys", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_services_key_from_an_older_file_may_follow()
    {
        using var older = new KeyFile().With("fraud", [Scopes.Read]).With("storefront", [Scopes.Read]);
        await using var console = await StartConsoleAsync(older.Path);

        foreach (var (key, status) in new[] { ("fraud", OK), ("storefront", Forbidden) })
        {
            using var client = Connect(console, key);
            using var response = await client.GetAsync("/v1/shared-settings/keys");
            Assert.Equal(status, response.StatusCode);
        }
    }

    [Fact]
    public async Task Both_keys_work_during_the_overlap_and_no_secret_is_stored()
    {
        var old = await Client.CreateAsync(_erp, default);
        var next = await Client.RotateAsync("erp", overlapHours: 2, null, default);

        _clock.Now += TimeSpan.FromMinutes(119);
        Assert.All([old, next], key => Assert.Equal([Scopes.View], Accepted.Find(key)!.Scopes));
        await AssertRejectedAsync("revoke erp", "Several keys are named erp");
        _clock.Now += TimeSpan.FromMinutes(2);
        Assert.Null(Accepted.Find(old));
        Assert.NotNull(Accepted.Find(next));
        using var client = Connect(_console, _generated["admin"]);
        foreach (var path in new[] { "/v1/keys", "/v1/audit", "/v1/shared-settings/keys" })
        {
            Assert.DoesNotContain(next, await client.GetStringAsync(path), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Removing_an_entry_from_the_file_revokes_its_key_even_after_a_change()
    {
        await RunAsync("expire browser 2999-01-01");
        var key = Accepted.Find(_generated["browser"])!;
        Assert.Equal(2999, key.ExpiresAt?.Year);
        Assert.True(Accepted.AllowOrigin("http://localhost:3000"));

        _instance.WritePrivate("config/keys.json", """{"keys":[]}""");

        await Eventually.BeTrueAsync(() => Accepted.Find(_generated["browser"]) is null);
    }

    [Fact]
    public async Task The_command_keeps_working_after_its_own_key_is_rotated_or_revoked()
    {
        await RunAsync("rotate admin --overlap-hours 0");
        await RunAsync("revoke storefront");
        var rotated = ApiKeyFile.Read(_instance);
        Assert.Null(Accepted.Find(_generated["admin"]));
        Assert.Equal(rotated, await EnsureAsync());

        await RunAsync("revoke admin");
        await AssertRejectedAsync("list", "Run ./ecom up");
        var admin = (await EnsureAsync())["admin"];

        await Eventually.BeTrueAsync(() => Accepted.Find(admin) is not null);
        await RunAsync("");
    }

    [Fact]
    public async Task A_revoked_key_stays_revoked_in_a_backup_without_stored_keys()
    {
        await RunAsync("revoke checkout");
        await using var current = new DatabaseSession(await OpenAsync(_database), default);
        _database = await backends.CreateEmptyDatabaseAsync("console");
        await RestoredSchema.MarkAsync(_database.ConnectionString, "console", _clock.Now);
        await using var restored = new DatabaseSession(await OpenAsync(_database), default);

        await new RestoreMarker(restored).KeepRowsAsync(current, default);

        await using var console = await StartConsoleAsync();
        var keys = console.Services.GetRequiredService<ApiKeys>();
        Assert.Equal("checkout", Assert.Single(_generated, key => keys.Find(key.Value) is null).Key);
    }

    [Fact]
    public async Task Bad_input_is_explained_and_changes_nothing()
    {
        await AssertRejectedAsync("create ann@shop.example --scope view", "letters, digits");
        await AssertRejectedAsync("create Storefront --scope view", "already a key named");
        await AssertRejectedAsync("create erp --scope veiw", "\"veiw\" is not one of");
        await AssertRejectedAsync("create erp --scope service", "is not one of");
        await AssertRejectedAsync("create erp --scope collect,admin", "cannot be combined");
        await AssertRejectedAsync("create erp --scope collect --origin shop.example", "not an origin");
        await AssertRejectedAsync("create erp --scope view --rate 0", "between 1 and");
        await AssertRejectedAsync("create erp --scope view --expires 2001-01-01", "in the future");
        await AssertRejectedAsync("expire ops soon", "not a time");
        await AssertRejectedAsync("rotate ops --overlap-hours 721", "between 0 and 720");
        await AssertRejectedAsync("revoke nobody", "No active key");
        await AssertRejectedAsync("revoke training", "A service needs this key");
        using var client = Connect(_console, _generated["admin"]);
        foreach (var body in new[] { """{"name":null,"scopes":null}""", """{"scopes":[null],"origins":[null]}""" })
        {
            using var content = new StringContent(body, Encoding.UTF8, "application/json");
            using var response = await client.PostAsync("/v1/keys", content);
            Assert.Equal(BadRequest, response.StatusCode);
        }

        Assert.Equal("[]", await client.GetStringAsync("/v1/audit"));
    }

    [Fact]
    public async Task Concurrent_requests_cannot_exceed_the_limit_and_a_leaked_key_can_still_be_replaced()
    {
        await using var connection = await OpenAsync(_database);
        await using var fill = new NpgsqlCommand(
            $"""
            insert into console.api_keys (sha256, name, scopes, from_file)
            select repeat(md5(n::text), 2), 'key' || n, array['view'], false
            from generate_series(2, {KeyRing.MaxActiveKeys}) n
            """,
            connection);
        await fill.ExecuteNonQueryAsync();
        using var client = Connect(_console, _generated["admin"]);

        var responses = await Task.WhenAll(Enumerable.Range(0, 3).Select(number => client.PostAsJsonAsync(
            "/v1/keys", new CreateKeyRequest { Name = $"last{number}", Scopes = [Scopes.View] })));

        Assert.Equal([Created, Conflict, Conflict], responses.Select(response => response.StatusCode).Order());
        await RunAsync("rotate key2 --overlap-hours 0");
    }

    private static HttpClient Connect(ServiceHost service, string key) =>
        new() { BaseAddress = service.Address, DefaultRequestHeaders = { { "X-Api-Key", key } } };

    private static Task<HttpStatusCode> WaitAsync(ServiceHost service, string key, HttpStatusCode expected) =>
        Eventually.ReadAsync(() => FollowingService.TryKeyAsync(service, key), status => status == expected);

    private static async Task<NpgsqlConnection> OpenAsync(TestDatabase database)
    {
        var connection = new NpgsqlConnection($"{database.ConnectionString};Pooling=false");
        await connection.OpenAsync();
        return connection;
    }

    private async Task<IReadOnlyDictionary<string, string>> EnsureAsync()
    {
        ApiKeyFile.Ensure(_instance);
        return ApiKeyFile.Ensure(_instance, null, await StoredKeys.ReadAsync(new(_instance.Root), default));
    }

    private async Task RunAsync(string arguments) => Assert.Equal(0, await KeysCommand.Create(() => Client)
        .Parse(arguments).InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false }));

    private async Task AssertRejectedAsync(string arguments, string message) => Assert.Contains(
        message,
        (await Assert.ThrowsAsync<SetupException>(() => RunAsync(arguments))).Message,
        StringComparison.Ordinal);

    private Task<ServiceHost> StartConsoleAsync(string? keyFile = null) => ServiceHost.StartAsync(
        builder =>
        {
            builder.Services.AddSingleton<TimeProvider>(_clock);
            builder.AddConsole();
        },
        app => app.MapConsole(),
        new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = _database.ConnectionString,
            ["Keys:Path"] = keyFile ?? ApiKeyFile.HashedPath(_instance),
        });

    private Task<ServiceHost> StartServiceAsync(TestDatabase database, string console, string own = "forecasting") =>
        FollowingService.StartAsync(
            database,
            ("Services:Console", console),
            ("Keys:Path", ApiKeyFile.HashedPath(_instance)),
            ("Keys:Own", _generated[own]));
}
