using Ecom.Console;
using Ecom.Console.Accounts;
using Ecom.Console.Notifications;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Notifications;

/// <summary>Gives each test consoles with a database and a clock of their own, a mail server and a chat.</summary>
public abstract class MailingConsoleTest(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    protected const string Ann = "ann@shop.example";
    protected const string PublicUrl = "http://console.shop.example";

    private readonly SetClock _clock = new(TimeProvider.System.GetUtcNow());
    private readonly List<ServiceHost> _replicas = [];
    private TestDatabase _database = null!;

    protected ServiceHost Host => _replicas[^1];

    protected HttpClient Admin { get; private set; } = null!;

    private protected MailServer Mail { get; } = new();

    private protected ChatServer Chat { get; } = new();

    public async Task InitializeAsync()
    {
        _database = await backends.CreateDatabaseAsync("console");
        await Chat.StartAsync();
    }

    public async Task DisposeAsync()
    {
        await StopAsync();
        await Mail.DisposeAsync();
        await Chat.DisposeAsync();
    }

    /// <summary>Makes the replicas use a database without tables, and returns its connection string.</summary>
    protected async Task<string> UseEmptyDatabaseAsync() =>
        (_database = await backends.CreateEmptyDatabaseAsync("console")).ConnectionString;

    /// <summary>Starts a replica. Training is down, and no other service is configured.</summary>
    protected async Task StartAsync(params (string Name, string? Value)[] changes)
    {
        var settings = Mail.GetSettings().ToDictionary(pair => pair.Key, string? (pair) => pair.Value);
        settings["ConnectionStrings:Postgres"] = _database.ConnectionString;
        settings["Console:Webhooks:AllowLoopback"] = "true";
        settings["Telemetry:SampleRatio"] = "0";
        Array.ForEach(changes, change => settings[change.Name] = change.Value);
        _replicas.Add(await ServiceHost.StartAsync(
            builder => builder.AddConsole().Services.AddSingleton<TimeProvider>(_clock),
            app => app.MapConsole(),
            settings));
        Admin = Host.CreateClient(Scopes.Admin);
    }

    protected async Task StopAsync()
    {
        await Task.WhenAll(_replicas.Select(replica => replica.DisposeAsync().AsTask()));
        _replicas.Clear();
    }

    /// <summary>Lets time pass in steps, and runs the jobs of all replicas after each.</summary>
    protected async Task PassAsync(params int[] minutes)
    {
        foreach (var step in minutes)
        {
            _clock.Now = _clock.Now.AddMinutes(step);
            await JobCycle.RunAsync<WatchJob>([.. _replicas]);
            await JobCycle.RunAsync<DeliveryJob>([.. _replicas]);
        }
    }

    protected async Task<OneTimeLink> InviteAsync(string email, params string[] topics)
    {
        using var response = await Admin.PostAsJsonAsync("/v1/people", new InvitationRequest(email, [Roles.Ops]));
        await PutAsync($"people/{email}", new { topics });
        return (await response.Content.ReadFromJsonAsync<OneTimeLink>())!;
    }

    protected async Task PutAsync(string path, object body)
    {
        using var response = await Admin.PutAsJsonAsync($"/v1/notifications/{path}", body);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <returns>The error, which is empty after a success.</returns>
    protected async Task<string> SendTestAsync(string path = $"people/{Ann}")
    {
        using var response = await Admin.PostAsync($"/v1/notifications/{path}/test", null);
        return await response.Content.ReadAsStringAsync();
    }

    protected async Task<string> ListStatesAsync() => string.Join(
        ' ', (await Admin.GetFromJsonAsync<Notification[]>("/v1/notifications"))!.Select(one => one.State).Order());
}
