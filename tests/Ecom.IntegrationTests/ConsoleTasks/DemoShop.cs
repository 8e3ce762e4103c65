using System.Security.Claims;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Training;
using Ecom.Console.Sessions;
using Ecom.Hosting.Keys;
using Ecom.Import.Sending;
using Ecom.Simulator;
using Microsoft.Playwright;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The tests that share one demo shop. They run one after the other, in any order.</summary>
[CollectionDefinition(nameof(DemoShop))]
public sealed class DemoShopTests : ICollectionFixture<DemoShop>;

/// <summary>All eight services with a small demo shop, and a browser to use their console.</summary>
/// <remarks>
/// ECOM_TEST_SHOP names a folder in which the shop keeps running between test runs. ECOM_TEST_CONSOLE, ECOM_TEST_FRAUD
/// and so on name other replicas of that shop's services to test.
/// </remarks>
public sealed class DemoShop : IAsyncLifetime
{
    private static readonly string? _keptFolder = Environment.GetEnvironmentVariable("ECOM_TEST_SHOP");

    private readonly Dictionary<string, string> _signIns = [];
    private IPlaywright _playwright = null!;
    private TokenIssuer _tokens = null!;

    public IBrowser Browser { get; private set; } = null!;

    public NpgsqlDataSource ConsoleDatabase { get; private set; } = null!;

    public Uri Console => GetAddress("console");

    internal InstanceDirectory Instance { get; } =
        new(_keptFolder ?? Path.Combine(Repository.OwnTestInstances, "console"));

    /// <summary>Returns the name under which services record a test user.</summary>
    public static string GetName(string role, int number = 1) => $"{role}{number}@shop.example";

    /// <summary>Returns an id that no other test or earlier run has used.</summary>
    public static string NewId(string prefix) => $"{prefix}-{Guid.NewGuid().ToString("N")[..8]}";

    public async Task InitializeAsync()
    {
        if (_keptFolder is null || Instance.Processes.Find(PostgresServer.Name) is null)
        {
            await StartAsync();
        }

        ConsoleDatabase = NpgsqlDataSource.Create(
            new NpgsqlConnectionStringBuilder(new PostgresServer(Instance, durable: true).ConnectionString)
            {
                Database = EcomSystem.Database,
                SearchPath = "console",
            });
        _tokens = new TokenIssuer(new SigningKeyStore(ConsoleDatabase), TimeProvider.System);
        _playwright = await Playwright.CreateAsync();
        Browser = await _playwright.Chromium.LaunchAsync(new()
        {
            ExecutablePath = $"/usr/bin/{DebianPackages.HeadlessChromium}",
            Args = ["--disable-gpu", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost"],
        });
        Assertions.SetDefaultExpectTimeout(ConsoleTab.TimeoutMilliseconds);
    }

    public async Task DisposeAsync()
    {
        if (Browser is not null)
        {
            await Browser.DisposeAsync();
            _playwright.Dispose();
            await ConsoleDatabase.DisposeAsync();
        }

        if (_keptFolder is null)
        {
            await EcomSystem.RemoveAsync(Instance.Root, default);
        }
    }

    public Uri GetAddress(string service) =>
        Environment.GetEnvironmentVariable($"ECOM_TEST_{service.Replace('-', '_').ToUpperInvariant()}") is { } other
            ? new Uri(other)
            : ServiceEnvironment.GetAddress(Instance, ServiceDefinition.All.Single(one => one.Name == service));

    /// <summary>Opens a page as a person with one role. The number tells two people with that role apart.</summary>
    public async Task<ConsoleTab> OpenAsync(string role, string path, int number = 1)
    {
        var name = GetName(role, number);
        var tab = await ConsoleTab.OpenAsync(this, _signIns.GetValueOrDefault(name));
        if (!_signIns.ContainsKey(name))
        {
            await SignInAsync(tab.Page, role, name);
            _signIns[name] = await tab.Page.Context.StorageStateAsync();
        }

        await tab.GoToAsync(path);
        return tab;
    }

    /// <summary>Calls the services as the console does for a person with one role.</summary>
    public ShopApi As(string role, int number = 1)
    {
        var name = GetName(role, number);
        var person = new ClaimsPrincipal(new ClaimsIdentity(
            [
                new Claim(ClaimTypes.Name, name),
                new Claim(ConsoleTokens.PersonClaim, name),
                .. Roles.GetScopes(role).Select(scope => new Claim(Scopes.ClaimType, scope)),
            ],
            "test"));
        return new ShopApi(
            this, name, async service => (ConsoleTokens.Header, await _tokens.CreateAsync(person, service, default)));
    }

    /// <summary>Calls the services with one of the generated keys, for example "storefront".</summary>
    public ShopApi WithKey(string client) =>
        new(this, client, _ => Task.FromResult(("X-Api-Key", ApiKeyFile.Read(Instance)[client])));

    /// <summary>Invites a person, and returns the path of the invitation.</summary>
    public async Task<string> InviteAsync(string email, string role, ShopApi? by = null)
    {
        var link = await (by ?? WithKey("admin")).PostAsync(
            "console", "/v1/people", new { email, roles = new[] { role } });
        return (string)link["path"]!;
    }

    // A shop that is kept between runs already has the person.
    private async Task SignInAsync(IPage page, string role, string name)
    {
        using var forms = new SignInForms(Console);
        if (await forms.SignInAsync(name) != "/")
        {
            await forms.SetPasswordAsync(await InviteAsync(name, role));
        }

        await forms.CopyToAsync(page);
    }

    private async Task StartAsync()
    {
        static void Log(string line)
        {
        }

        var settings = new Dictionary<string, string>
        {
            ["Console__LoginsPerMinute"] = "1000",
            ["Fraud__Model__CheckInterval"] = "00:00:05",
            ["Fraud__Webhooks__AllowLoopback"] = "true",
            ["Profiling__Webhooks__AllowLoopback"] = "true",
        };
        await new EcomSystem(Instance).UpAsync(
            new UpOptions { Built = true, OwnServers = true, Variables = settings }, Log, default);
        using var client = new SystemClient(Instance);
        var gateway = IngestionGateway.Connect(
            client.Address("ingestion"), ApiKeyFile.Read(Instance)["simulator"], TimeProvider.System);
        var simulation = new SimulationRun(gateway, TimeProvider.System, Instance.Root);
        await simulation.LoadHistoryAsync(new ShopOptions { Customers = 300 }, rate: 0, (_, _, _) => { }, default);
        await new Backlog(client).DrainAsync(Log, default);
        await new TrainingRuns(client, "demo").RunAsync(
            [new("popularity"), new("item-knn"), new("segments"), new("purchases", MustSucceed: false)], Log, default);
        await DemoRules.AddAsync(client, default);
        await simulation.RunOnTopAsync(new OnTopOptions(), rate: 0, (_, _, _) => { }, default);
        await new Backlog(client).DrainAsync(Log, default);
        await new FirstDecisions(client).PrepareAsync(Log, default);
        await DemoContent.AddAsync(client, TimeProvider.System, isSimulated: true, default);
    }
}
