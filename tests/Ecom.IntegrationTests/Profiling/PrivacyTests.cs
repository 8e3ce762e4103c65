using System.Text.Json;
using Ecom.Contracts.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>A customer who is erased or objects to profiling no longer appears anywhere.</summary>
public sealed class PrivacyTests(Backends backends) : ProfilingFixture(backends)
{
    private const string Purpose = "marketing";

    [Fact]
    public async Task After_erasure_or_withdrawn_consent_a_customer_appears_in_no_response()
    {
        var now = DateTimeOffset.UtcNow;
        using var client = Service.CreateClient("admin");
        await PromoteAsync("purchases", 1, PredictionTests.Learn(now.ToUnixTimeMilliseconds()));
        await SettleAsync();
        Assert.Equal(1, await CountAsync("scorings where model_version = 1"));
        foreach (var customer in new[] { "ann-7", "bob-7", "eve-7" })
        {
            await PublishAsync(ConsentChange(customer, Purpose, true, now.AddHours(-1)));
            await PublishAsync(Order($"o-{customer}", customer, now.AddDays(-2)));
            await PublishAsync(Visit(customer, now.AddDays(-1)));
        }

        await SaveAsync(client, "Buyers", "orders >= 1");
        await SaveAsync(client, "Soon", "buys_30_days >= 0");
        await SettleAsync();
        foreach (var customer in new[] { "ann-7", "bob-7", "eve-7" })
        {
            Assert.Equal(5, await CountMentionsAsync(client, customer));
        }

        await PublishAsync(ConsentChange("ann-7", Purpose, false, now));
        await PublishAsync(ConsentChange("bob-7", "profiling", false, now));
        await PublishAsync(Erased("eve-7", now));

        // Ann is no longer contacted. Bob and Eve are in no list or report.
        await SettleAsync();
        Assert.Equal(1, await CountMentionsAsync(client, "ann-7"));
        Assert.Equal(0, await CountMentionsAsync(client, "bob-7"));
        Assert.Equal(0, await CountMentionsAsync(client, "eve-7"));
        var segments = await client.GetFromJsonAsync<JsonElement>("/v1/reports/segments");
        Assert.Equal(1, segments[0].GetProperty("customers").GetInt32());
        foreach (var table in new[] { "profiles", "predictions", "audience_members", "customers", "orders" })
        {
            Assert.Equal(0, await CountAsync($"{table} where customer_id = 'eve-7'"));
        }
    }

    [Fact]
    public async Task An_erasure_is_reported_as_finished_only_when_it_has_succeeded()
    {
        var database = Service.Services.GetRequiredService<NpgsqlDataSource>();
        using var client = Service.CreateClient("admin");
        await database.ExecuteAsync("alter table audience_entries rename to missing", null, default);

        await PublishAsync(Erased("eve", Now));
        await Service.Log.WaitAsync("next attempt in", "audience_entries");
        Assert.False(await IsFinishedAsync());

        await database.ExecuteAsync("alter table missing rename to audience_entries", null, default);
        await PublishAsync(Erased("eve", Now));
        await Eventually.BeTrueAsync(IsFinishedAsync);

        async Task<bool> IsFinishedAsync() =>
            (await client.GetFromJsonAsync<ErasureStatus>("/v1/customers/eve/erasure"))!.FinishedAt is not null;
    }

    // Searches the members and exports of two audiences, and the list of predictions.
    private static async Task<int> CountMentionsAsync(HttpClient client, string customer)
    {
        var audiences = await client.GetFromJsonAsync<JsonElement>("/v1/audiences");
        var mentions = 0;
        foreach (var audience in audiences.GetProperty("items").EnumerateArray())
        {
            var path = $"/v1/audiences/{audience.GetProperty("audienceId").GetString()}";
            foreach (var list in new[] { "members", "export" })
            {
                var members = await client.GetStringAsync($"{path}/{list}");
                mentions += members.Contains(customer, StringComparison.Ordinal) ? 1 : 0;
            }
        }

        var predictions = await client.GetStringAsync("/v1/predictions");
        return mentions + (predictions.Contains(customer, StringComparison.Ordinal) ? 1 : 0);
    }

    private static CustomerIdentified ConsentChange(string customer, string purpose, bool granted, DateTimeOffset at) =>
        Identified(customer, "FR", at) with
        {
            Consents = [new Consent { Purpose = purpose, Granted = granted, At = at }],
        };

    private static async Task SaveAsync(HttpClient client, string name, string condition)
    {
        using var response = await client.PostAsJsonAsync("/v1/audiences", new { name, purpose = Purpose, condition });
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }
}
