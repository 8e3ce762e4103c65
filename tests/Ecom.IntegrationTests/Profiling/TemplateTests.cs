using System.Text.Json;
using Dapper;
using Ecom.Client;
using Ecom.Contracts.Orders;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Profiling.Replenishment;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Sends raw events to ingestion, and compares the standard audiences with a recount of its log.</summary>
public sealed class TemplateTests(Backends backends, IngestionFixture ingestion, ITestOutputHelper output)
    : ProfilingFixture(backends), IClassFixture<IngestionFixture>
{
    private readonly ShiftedClock _clock = new();

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task Each_template_equals_a_recount_of_the_event_log_today_and_days_later()
    {
        var log = await SendShopAsync();
        var shuffled = log.ToArray();
        new Random(1).Shuffle(shuffled);
        await Task.WhenAll(shuffled.Select(message => PublishAsync(message, Guid.NewGuid())));
        await SettleAsync();
        await Service.Services.GetRequiredService<ReplenishmentStore>().EstimateAsync(default);

        // The model of predictions is fitted again after a minute.
        _clock.Advance(TimeSpan.FromMinutes(2));
        var client = new CustomerClient(Service.CreateClient("admin"));
        var templates = await client.GetAudienceTemplatesAsync();
        Assert.Equal(15, templates.Count);
        Assert.All(templates, template => Assert.Null(template.MissingData));
        foreach (var template in templates)
        {
            await client.CreateAudienceAsync(
                new() { Name = template.Id, Purpose = "marketing", Condition = template.Condition });
        }

        Assert.Empty(await FindDifferencesAsync(client, log));
        _clock.Advance(TimeSpan.FromDays(6));
        Assert.Empty(await FindDifferencesAsync(client, log));
    }

    private async Task<string> FindDifferencesAsync(CustomerClient client, List<object> log)
    {
        await CatchUpAsync();
        await using var connection = Service.Services.GetRequiredService<NpgsqlDataSource>().CreateConnection();
        var leaving = await connection.QueryAsync<string>(
            "select customer_id from predictions where (1 - buys_90_days)::float8 >= 0.5");
        var expected = new TemplateRecount(log, _clock.GetUtcNow()).FindMembers(leaving.ToHashSet());
        var wrong = new List<string>();
        await foreach (var audience in client.GetAudiencesAsync())
        {
            var recount = expected[audience.Name];
            var preview = await client.PreviewAudienceAsync("marketing", audience.Condition);
            var differing = await client.GetAudienceMembersAsync(audience.AudienceId)
                .Select(member => member.CustomerId).ToHashSetAsync();
            differing.SymmetricExceptWith(recount);
            var line = $"{audience.Name}: {recount.Length} of {preview.Consenting}, preview {preview.Size}";
            output.WriteLine(line);
            if (differing.Count > 0 || preview.Size != recount.Length || preview.Size % preview.Consenting == 0)
            {
                wrong.Add($"{line}, differing: {string.Join(' ', differing)}");
            }
        }

        return string.Join('\n', wrong);
    }

    private async Task<List<object>> SendShopAsync()
    {
        var catalogue = JsonSerializer.Serialize(new { products = MessyShop.Products });
        await ingestion.SendAsync("/v1/shop", """{"storeBirthdays":true}""", "admin", HttpMethod.Put);
        await ingestion.SendAsync("/v1/products/bulk", catalogue, method: HttpMethod.Put);
        foreach (var batch in new MessyShop(_clock.GetUtcNow()).CreateEvents(customers: 260).Chunk(100))
        {
            var reply = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(batch));
            Assert.True(reply.Body.GetProperty("rejected").GetInt32() == 0, $"{reply.Body}");
        }

        var page = await Eventually.ReadAsync(
            () => ingestion.GetAsync("/v1/log?limit=10000&customEvents=true&orderChanges=true", "read"),
            read => read.GetProperty("caughtUp").GetBoolean());
        return
        [
            .. page.GetProperty("messages").EnumerateArray().Select(message => message.GetProperty("body").Deserialize(
                typeof(OrderPlaced).Assembly.GetType($"{message.GetProperty("type")}")!, JsonSerializerOptions.Web)!),
        ];
    }
}
