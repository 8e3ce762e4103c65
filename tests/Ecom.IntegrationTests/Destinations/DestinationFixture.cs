using System.Text.Json.Nodes;
using Ecom.Ingestion;
using Ecom.IntegrationTests.Connectors;
using Ecom.IntegrationTests.Profiling;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Destinations;

/// <summary>Runs ingestion and profiling with a mock of each kind of destination.</summary>
public abstract class DestinationFixture(Backends backends) : ProfilingFixture(backends)
{
    private PooledVirtualHost _broker = null!;

    protected ServiceHost Intake { get; private set; } = null!;

    /// <summary>Klaviyo, Brevo and a webhook's receiver.</summary>
    protected MailToolMock[] Tools { get; private set; } = [];

    protected MailToolMock[] Vendors => Tools[..2];

    /// <summary>The path of each tool's destination.</summary>
    protected Dictionary<MailToolMock, string> Paths { get; } = [];

    /// <summary>The id of each tool's newest synced list.</summary>
    protected Dictionary<MailToolMock, string> Lists { get; } = [];

    public override async Task DisposeAsync()
    {
        await Intake.DisposeAsync();
        await base.DisposeAsync();
        _broker.Dispose();
        await Task.WhenAll(Tools.Select(tool => tool.DisposeAsync().AsTask()));
        Assert.Equal("", string.Join('\n', Tools.SelectMany(tool => tool.Violations)));
    }

    protected static async Task<JsonNode> SendAsync(ServiceHost service, string request, object? body, int status)
    {
        using var client = service.CreateClient("admin");
        using var message = new HttpRequestMessage(new HttpMethod(request.Split(' ')[0]), request.Split(' ')[1]);
        message.Content = body is null ? null : JsonContent.Create(body);
        using var response = await client.SendAsync(message);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(
            status == 0 ? response.IsSuccessStatusCode : status == (int)response.StatusCode, $"{request}: {text}");
        return JsonNode.Parse(text is "" ? "{}" : text)!;
    }

    protected Task<JsonNode> SendAsync(string request, object? body = null, int status = 0) =>
        SendAsync(Service, request, body, status);

    protected Task<JsonNode> IngestAsync(string path, object? body = null) =>
        SendAsync(Intake, $"POST {path}", body, 0);

    protected Task ExecuteAsync(string sql) =>
        Service.Services.GetRequiredService<NpgsqlDataSource>().ExecuteAsync(sql, null, default);

    protected override async Task ConfigureAsync(Backends backends, Dictionary<string, string?> settings)
    {
        _broker = await backends.BorrowVirtualHostAsync("profiling");
        settings["ConnectionStrings:RabbitMq"] = $"{_broker.Address}";
        Intake = await ServiceHost.StartAsync(
            builder => builder.AddIngestion(),
            app => app.MapIngestion(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("ingestion")).ConnectionString,
                ["ConnectionStrings:RabbitMq"] = settings["ConnectionStrings:RabbitMq"],
                ["Keys:Own"] = ServiceHost.GetKey("admin"),
                [TestConnector.AllowLoopback] = "true",
            });
        settings["Services:Ingestion"] = Intake.Address.ToString();
        settings["Profiling:Destinations:PollInterval"] = "00:00:01";
        Tools =
        [
            await MailToolMock.StartAsync<KlaviyoMock>(), await MailToolMock.StartAsync<BrevoMock>(),
            await MailToolMock.StartAsync<ReceiverMock>(),
        ];
    }

    protected async Task IdentifyAsync(object traits, params string[] customers)
    {
        foreach (var chunk in customers.Chunk(400))
        {
            var batch = chunk.Select(userId => new { type = "identify", userId, traits });
            await IngestAsync("/v1/batch", new { batch });
        }
    }

    /// <summary>Adds customers who belong to the audience, and have a contact in each tool.</summary>
    protected async Task AddCustomersAsync(params string[] customers)
    {
        Array.ForEach(Tools, tool => Array.ForEach(customers, customer => tool.AddContact(customer)));
        var before = await CountAsync("profiles");
        await JoinAsync(null, customers);
        await Eventually.BeTrueAsync(async () => await CountAsync("profiles") >= before + customers.Length);
    }

    protected Task JoinAsync(string? email, params string[] customers)
    {
        var marketing = new { granted = true, at = DateTimeOffset.UtcNow.AddDays(-1) };
        return IdentifyAsync(new { email, country = "FR", consents = new { marketing } }, customers);
    }

    /// <summary>Connects the tools, and sends them the audience of French customers.</summary>
    protected async Task<string> ConnectAsync(double controlShare = 0, int recommendedProducts = 0)
    {
        foreach (var tool in Tools)
        {
            var keyHeader = tool is ReceiverMock ? "X-Api-Key" : null;
            var created = await SendAsync(
                "POST /v1/destinations",
                new { name = tool.Kind, tool.Kind, tool.Url, tool.ApiKey, keyHeader, recommendedProducts });
            Paths[tool] = $"/v1/destinations/{created["destinationId"]}";
            (tool as ReceiverMock)?.Secrets = [$"{created["secret"]}"];
        }

        await SendAsync(
            "POST /v1/audiences",
            new { name = "French", purpose = "marketing", condition = "country == \"FR\"", controlShare });
        var id = $"{(await SendAsync("GET /v1/audiences"))["items"]![0]!["audienceId"]}";
        await AddSyncsAsync(id);
        return id;
    }

    protected async Task AddSyncsAsync(string listId)
    {
        foreach (var tool in Tools)
        {
            Lists[tool] = $"{(await SendAsync($"POST {Paths[tool]}/syncs", new { listId }))["remoteListId"]}";
        }
    }

    protected Task<JsonNode> WaitForStatusAsync(MailToolMock tool, Func<JsonNode, bool> fits) => Eventually.ReadAsync(
        async () =>
        {
            Assert.True(tool.Violations.IsEmpty, tool.Violations.FirstOrDefault());
            var failure = Service.Log.Entries.FirstOrDefault(entry =>
                entry.Contains("The sync failed", StringComparison.Ordinal)
                || entry.Contains("Job destinations failed", StringComparison.Ordinal));
            Assert.True(failure is null, failure);
            return await SendAsync($"GET {Paths[tool]}");
        },
        fits);

    protected Task<JsonNode> WaitForStateAsync(MailToolMock tool, string state) =>
        WaitForStatusAsync(tool, status => $"{status["state"]}" == state);

    protected Task<JsonNode[]> WaitForMembersAsync(MailToolMock[] tools, params IEnumerable<string> members) =>
        Task.WhenAll(tools.Select(tool => WaitForStatusAsync(tool, status => $"{status["state"]}" == "synced"
            && tool.GetMembers(Lists[tool]).SequenceEqual(members.Order(StringComparer.Ordinal)))));

    protected Task SyncNowAsync() => Task.WhenAll(Tools.Select(async tool =>
    {
        await SendAsync($"POST {Paths[tool]}/sync");
        await WaitForStateAsync(tool, "synced");
    }));

    protected async Task<JsonArray> WaitForErasureAsync(string customer, Func<JsonNode, bool> fits) =>
        await Eventually.ReadAsync(
            async () => (await SendAsync($"GET /v1/customers/{customer}/erasure"))["destinations"]!.AsArray(),
            all => all.Count == Tools.Length && all.All(one => fits(one!)));
}
