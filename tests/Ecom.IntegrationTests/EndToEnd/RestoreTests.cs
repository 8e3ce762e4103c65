using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Backup;
using Ecom.Cli.Commands;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.IntegrationTests.Notifications;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>A restore revives no erased person, withdrawn consent or ended access.</summary>
[Trait("Length", "Long")]
public sealed class RestoreTests : IAsyncLifetime
{
    private static readonly KeyValuePair<string, string> _loopback = new("Profiling__Webhooks__AllowLoopback", "true");

    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-").FullName;
    private readonly InstanceDirectory _instance = CreateInstance();
    private readonly ChatServer _receiver = new();
    private SystemClient _client = null!;

    [Fact]
    public async Task Later_erasures_withdrawals_and_changes_of_access_survive_a_restore_over_the_same_shop()
    {
        await using var system = new HostedSystem(_instance);
        await StartAsync(system, _instance);
        var audience = await FillAsync("ann", "bob", "cem", "returns");
        await OrderAsync("guest", new { anonymousId = "guest-browser" });
        await PostAsync("ingestion", "/v1/identify", new { userId = "cem", anonymousId = "tablet" });
        await OrderAsync("shared", new { anonymousId = "tablet", timestamp = DateTimeOffset.UtcNow.AddDays(-1) });
        await PostAsync("fraud", "/v1/assess", Payment);
        await InviteAsync("stays@shop.example");
        await InviteAsync("left@shop.example");
        var webhook = await AddWebhookAsync();
        await PostAsync("ingestion", "/v1/connectors", Connector);
        await _client.PutAsync("ingestion", "/v1/shop", new { storeContacts = true }, default);
        await system.SettleAsync();
        var backup = Path.Combine(_folder, "monday");
        await new SystemBackup(new InstanceFiles(_instance), Postgres, TimeProvider.System)
            .RunAsync(backup, BackupSecrets.GetPath(backup), _ => { }, default);

        var erasure = await PostAsync("ingestion", "/v1/privacy/erasures", new { customerId = "ann" });
        await PostAsync("ingestion", "/v1/privacy/erasures", new { anonymousId = "guest-browser" });
        await PostAsync("ingestion", "/v1/privacy/erasures", new { orderId = "shared", guest = true });
        await PostAsync("ingestion", "/v1/customers/payer/erase", new { });
        await PostAsync("ingestion", "/v1/privacy/erasures", new { customerId = "returns" });
        await PostAsync("ingestion", "/v1/privacy/reinstatements", new { customerId = "returns" });
        await ConsentAsync("bob", granted: false);
        await SendAsync(HttpMethod.Patch, "console", "/v1/people/left@shop.example", new { disabled = true });
        await SendAsync(HttpMethod.Delete, "profiling", $"/v1/webhooks/{webhook}");
        await SendAsync(HttpMethod.Delete, "ingestion", "/v1/connectors/shop");
        await PostAsync("recommendation", "/v1/customer-token-secret", new { overlapHours = 0 });
        var tokenSecret = $"{await GetAsync("recommendation", "/v1/customer-token-secret")}";
        await _client.PutAsync("ingestion", "/v1/shop", new { storeContacts = false }, default);
        await WaitForRequestsAsync(system);
        await system.RestoreAsync(backup, new RestoreOptions { Replace = true });

        // Neither service needs the other, or a message, to know what it must not serve.
        await system.StartHostAsync("profiling");
        Assert.Equal(["cem"], await ListMembersAsync(audience));
        await system.StopAsync("profiling");
        await system.StartHostAsync("ingestion");
        Assert.Null(await GetAsync("ingestion", "/v1/orders/ann"));
        Assert.Null(await GetAsync("ingestion", "/v1/orders/guest"));
        Assert.Null(await GetAsync("ingestion", "/v1/orders/shared"));
        Assert.Null(await GetAsync("ingestion", "/v1/orders/returns"));
        Assert.NotNull(await GetAsync("ingestion", "/v1/orders/cem"));
        Assert.NotNull(await GetAsync("ingestion", $"/v1/privacy/requests/{erasure["id"]}"));
        await system.StopAsync("ingestion");

        await StartAsync(system, _instance);
        await WaitForRequestsAsync(system);
        Assert.Null(await GetAsync("profiling", "/v1/customers/ann/profile"));
        Assert.Null(await GetAsync("fraud", "/v1/decisions/p"));
        Assert.Equal(["cem"], await ListMembersAsync(audience));
        Assert.Contains("reason=disabled", await SignInAsync("left@shop.example"), StringComparison.Ordinal);
        Assert.Equal("/", await SignInAsync("stays@shop.example"));
        Assert.NotNull((await GetAsync("profiling", $"/v1/webhooks/{webhook}"))!["disabledAt"]);
        Assert.Equal("paused", $"{(await GetAsync("ingestion", "/v1/connectors/shop"))!["status"]}");
        Assert.Equal(tokenSecret, $"{await GetAsync("recommendation", "/v1/customer-token-secret")}");
        Assert.False((bool)(await GetAsync("ingestion", "/v1/shop"))!["storeContacts"]!);
        Assert.Empty(await ListPausedAsync(_instance));
        await Assert.ThrowsAsync<SetupException>(() => OrderAsync("again", new { userId = "ann" }));
        await OrderAsync("welcome-back", new { userId = "returns" });
    }

    [Fact]
    public async Task A_scheduled_backup_restores_on_an_empty_database_and_reaches_nobody_until_it_is_confirmed()
    {
        string audience, backup;
        var settings = new BackupSettings { Folder = $"{_folder}/data", Secrets = $"{_folder}/secrets" };
        _instance.Save(SavedSettings.OtherFile, new Dictionary<string, string> { ["Console__Mail__Password"] = "x" });
        await using (var lost = new HostedSystem(_instance))
        {
            await StartAsync(lost, _instance);
            audience = await FillAsync("ann");
            await InviteAsync("left@shop.example");
            await lost.SettleAsync();
            await AddWebhookAsync();
            var own = new SystemBackup(new InstanceFiles(_instance), Postgres, TimeProvider.System)
            {
                Settings = settings,
            };
            using var stop = new CancellationTokenSource();
            var schedule = new BackupSchedule(own, TimeProvider.System).RunAsync(_ => { }, stop.Token);
            await Eventually.ReadAsync(
                () => GetAsync("console", "/health/ready"), health => $"{health}".Contains("The last backup is from"));
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => schedule);
            backup = Assert.Single(Directory.GetFileSystemEntries(settings.Folder));
            Assert.DoesNotContain(
                Directory.GetFiles(backup, "*", SearchOption.AllDirectories).Select(File.ReadAllText),
                text => text.Contains(ApiKeyFile.Read(_instance)["admin"]) || text.Contains("Mail__Password"));
        }

        var fresh = CreateInstance();
        await using var system = new HostedSystem(fresh);
        await system.RestoreAsync(backup, new RestoreOptions { SecretsFolder = settings.Secrets });
        await StartAsync(system, fresh);

        await OrderAsync("bob", new { userId = "bob" });
        await ConsentAsync("bob", granted: true);
        await PostAsync("fraud", "/v1/assess", Payment);
        await system.SettleAsync();
        Assert.NotNull(await GetAsync("ingestion", "/v1/orders/ann"));
        Assert.Equal(["ann", "bob"], await ListMembersAsync(audience));
        Assert.Contains("reason=restored", await SignInAsync("left@shop.example"), StringComparison.Ordinal);
        Assert.Empty(_receiver.Received);
        Assert.Equal("x", SavedSettings.Load(fresh)["Console__Mail__Password"]);
        Assert.Equal(["ingestion", "profiling", "fraud", "analytics", "console"], await ListPausedAsync(fresh));

        // A second restore knows no more than the first.
        await system.RestoreAsync(backup, new RestoreOptions { Replace = true });
        await StartAsync(system, fresh);
        Assert.Equal(5, (await ListPausedAsync(fresh)).Length);
        await OrderAsync("bob", new { userId = "bob" });
        await ConsentAsync("bob", granted: true);

        await ResumeCommand.ResumeAsync(_client, default);

        Assert.Empty(await ListPausedAsync(fresh));
        Assert.Equal("/", await SignInAsync("left@shop.example"));
        await Eventually.BeTrueAsync(() => !_receiver.Received.IsEmpty);
    }

    public Task InitializeAsync() => _receiver.StartAsync();

    public async Task DisposeAsync()
    {
        _client?.Dispose();
        await _receiver.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private static object Connector =>
        new { connectorId = "shop", vendor = "woocommerce", webhookSecret = "a-long-text-for-the-test" };

    private static object Payment => new { paymentId = "p", customerId = "payer", amount = 9, currency = "GBP" };

    private string Postgres => new PostgresServer(_instance, durable: true).ConnectionString;

    private static InstanceDirectory CreateInstance() =>
        new(Path.Combine(Repository.OwnTestInstances, $"restore-{Guid.NewGuid():N}"[..16]));

    private static async Task<string[]> ListPausedAsync(InstanceDirectory instance)
    {
        var services = await Task.WhenAll(
            ServiceDefinition.All.Select(service => ServiceProbe.ReadAsync(instance, service.Name, default)));
        return [.. services.Where(one => one.Problem?.Contains("paused") == true).Select(one => one.Name)];
    }

    private async Task StartAsync(HostedSystem system, InstanceDirectory instance)
    {
        await system.StartAsync(_loopback);
        _client?.Dispose();
        _client = new SystemClient(instance);
    }

    // Returns the id of an audience that has all of the customers.
    private async Task<string> FillAsync(params string[] customers)
    {
        var audience = await PostAsync(
            "profiling", "/v1/audiences", new { name = "buyers", purpose = "marketing", condition = "orders >= 1" });
        foreach (var customer in customers)
        {
            await OrderAsync(customer, new { userId = customer });
            await ConsentAsync(customer, granted: true);
        }

        var id = $"{(audience["audience"] ?? audience)["audienceId"]}";
        await Eventually.ReadAsync(() => ListMembersAsync(id), members => members.Length == customers.Length);
        return id;
    }

    private Task<JsonNode> OrderAsync(string id, object buyer)
    {
        var order = JsonSerializer.SerializeToNode(buyer)!;
        order["event"] = "Order Completed";
        order["properties"] = JsonNode.Parse($$"""{"order_id":"{{id}}","products":[{"product_id":"a","price":9}]}""");
        return PostAsync("ingestion", "/v1/track", order);
    }

    private Task<JsonNode> ConsentAsync(string userId, bool granted) => PostAsync("ingestion", "/v1/identify", new
    {
        userId,
        traits = new { consents = new[] { new { purpose = "marketing", granted, at = DateTimeOffset.UtcNow } } },
    });

    private async Task<string> AddWebhookAsync() =>
        $"{(await PostAsync("profiling", "/v1/webhooks", new { url = _receiver.Url }))["webhook"]!["webhookId"]}";

    private async Task<string[]> ListMembersAsync(string audience)
    {
        var page = await GetAsync("profiling", $"/v1/audiences/{audience}/members");
        return [.. page.Rows().Select(one => $"{one["customerId"]}").Order()];
    }

    private async Task WaitForRequestsAsync(HostedSystem system)
    {
        await Eventually.ReadAsync(
            () => GetAsync("ingestion", "/v1/privacy/requests?state=pending"), pending => pending.Rows().Count == 0);
        await system.SettleAsync();
    }

    private async Task InviteAsync(string email)
    {
        var link = await PostAsync("console", "/v1/people", new { email, roles = new[] { "fraud" } });
        using var forms = new SignInForms(_client.Address("console"));
        await forms.SetPasswordAsync($"{link["path"]}");
    }

    private async Task<string> SignInAsync(string email)
    {
        using var forms = new SignInForms(_client.Address("console"));
        return await forms.SignInAsync(email);
    }

    private async Task SendAsync(HttpMethod method, string service, string path, object? body = null)
    {
        using var http = _client.Connect();
        using var request = new HttpRequestMessage(method, _client.Address(service, path));
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await http.SendAsync(request);
        response.EnsureSuccessStatusCode();
    }

    private Task<JsonNode?> GetAsync(string service, string path) => _client.GetAsync(service, path, default);

    private async Task<JsonNode> PostAsync(string service, string path, object body) =>
        (await _client.PostAsync(service, path, body, default))!;
}
