using System.Collections.Concurrent;
using System.Security.Claims;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Console.Sessions;
using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>All services on servers of their own, and a browser to use their console.</summary>
/// <param name="folderName">The name of the instance's folder.</param>
/// <param name="keptFolder">A folder in which the shop keeps running between test runs, or null.</param>
public abstract class TestShop(string folderName, string? keptFolder) : IAsyncLifetime
{
    private readonly ConcurrentDictionary<string, Lazy<Task<Cookie[]>>> _signIns = [];
    private IPlaywright _playwright = null!;
    private TokenIssuer _tokens = null!;

    public IBrowser Browser { get; private set; } = null!;

    public NpgsqlDataSource ConsoleDatabase { get; private set; } = null!;

    public Uri Console => GetAddress("console");

    /// <summary>Blank pages of earlier tests, which have the console's scripts and styles in their caches.</summary>
    internal ConcurrentStack<IPage> IdlePages { get; } = [];

    internal InstanceDirectory Instance { get; } =
        new(keptFolder ?? Path.Combine(Repository.OwnTestInstances, folderName));

    protected static IReadOnlyDictionary<string, string> Settings { get; } = new Dictionary<string, string>
    {
        ["Analytics__PeerTimeout"] = "00:01:00",
        ["Console__LoginsPerMinute"] = "1000",
        ["Fraud__Model__CheckInterval"] = "00:00:05",
        ["Fraud__RedisTimeout"] = "00:01:00",
        ["Fraud__Webhooks__AllowLoopback"] = "true",
        ["Ingestion__Connectors__Network__AllowLoopback"] = "true",
        ["Profiling__Webhooks__AllowLoopback"] = "true",
        ["Recommendation__RedisTimeout"] = "00:01:00",
        ["Training__LowPriority"] = "false",
    };

    /// <summary>Returns the name under which services record a test user.</summary>
    public static string GetName(string role, int number = 1) => $"{role}{number}@shop.example";

    /// <summary>Returns an id that no other test or earlier run has used.</summary>
    public static string NewId(string prefix) => $"{prefix}-{Guid.NewGuid().ToString("N")[..8]}";

    public async Task InitializeAsync()
    {
        if (keptFolder is null || Instance.Processes.Find(PostgresServer.Name) is null)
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
        await DebianPackages.EnsureAsync([DebianPackages.HeadlessChromium], _ => { }, default);
        _playwright = await Playwright.CreateAsync();
        Browser = await _playwright.Chromium.LaunchAsync(new()
        {
            ExecutablePath = $"/usr/bin/{DebianPackages.HeadlessChromium}",
            Args =
            [
                "--disable-gpu", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",

                // A page does not live long enough to gain from optimised scripts.
                "--js-flags=--max-lazy --no-opt --no-maglev --single-threaded-gc",
            ],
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

        if (keptFolder is null)
        {
            await RemoveAsync();
        }
    }

    public virtual Uri GetAddress(string service) =>
        ServiceEnvironment.GetAddress(Instance, ServiceDefinition.All.Single(one => one.Name == service));

    /// <summary>Opens a page as a person with one role. The number tells two people with that role apart.</summary>
    public async Task<ConsoleTab> OpenAsync(string role, string path, int number = 1, string? locale = null)
    {
        var name = GetName(role, number);
        var cookies = await _signIns.GetOrAdd(name, _ => new(() => SignInAsync(role, name))).Value;
        var tab = await ConsoleTab.OpenAsync(this, locale);
        await tab.Page.Context.AddCookiesAsync(cookies);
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
    private async Task<Cookie[]> SignInAsync(string role, string name)
    {
        using var forms = new SignInForms(Console);
        if (await forms.SignInAsync(name) != "/")
        {
            await forms.SetPasswordAsync(await InviteAsync(name, role));
        }

        return forms.GetBrowserCookies();
    }

    protected abstract Task StartAsync();

    protected virtual Task RemoveAsync() => EcomSystem.RemoveAsync(Instance.Root, default);
}
