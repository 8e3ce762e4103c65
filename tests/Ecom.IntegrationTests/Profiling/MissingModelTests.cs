using System.Text.Json.Nodes;
using Dapper;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests predictions when their models are unavailable.</summary>
public sealed class MissingModelTests(Backends backends) : ProfilingFixture(backends)
{
    private readonly ShiftedClock _clock = new();

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task Predictions_stay_while_the_purchase_models_cannot_be_loaded()
    {
        var (now, models) = (_clock.GetUtcNow(), PredictionTests.Learn(_clock.GetUtcNow().ToUnixTimeMilliseconds()));
        await FitLifetimesAsync();
        await PromoteAsync("purchases", 1, models);
        await SettleAsync();
        Assert.Equal(1, await CountAsync("scorings where model_version = 1"));
        var before = await PredictionsAsync("c2");

        await PromoteAsync("purchases", 2, [1, 2, 3]);
        await ConsumedAsync();
        await RestartServiceAsync(() => { });
        await Eventually.BeTrueAsync(async () => await CountAsync("scorings where model_version is null") == 1);
        await PublishAsync(Order("again", "c2", now));
        await PublishAsync(Order("first", "new", now));
        await SettleAsync();

        Assert.Equal(300, await CountAsync("predictions where model_version = 1"));
        Assert.Equal((float)before!["buysWithin30Days"]!, (float)(await PredictionsAsync("c2"))!["buysWithin30Days"]!);
        Assert.NotNull((await PredictionsAsync("new"))!["active"]);

        await PromoteAsync("purchases", 3, models);
        await SettleAsync();
        Assert.Equal(301, await CountAsync("predictions where model_version = 3"));
    }

    [Fact]
    public async Task Predictions_are_removed_when_too_few_customers_are_left_to_train_on()
    {
        await FitLifetimesAsync();
        Assert.NotNull(await PredictionsAsync("c2"));

        await ExecuteAsync("""
            delete from orders where customer_id <> 'c2';
            update profiles set redis_position = null;
            update scorings set scored_at = scored_at - interval '2 hours'
            """);

        await Eventually.BeTrueAsync(async () => await CountAsync("predictions where at_risk is not null") == 0);
        Assert.Null(await PredictionsAsync("c2"));

        // This ensures that they are rebuilt if Redis loses the deletion.
        Assert.Equal(0, await CountAsync("profiles where customer_id = 'c2' and redis_position is null"));
    }

    private async Task FitLifetimesAsync()
    {
        await Task.WhenAll(LifetimeTests.CreateOrders(from: 0, count: 300).Select(PublishAsync));
        await SettleAsync();
        _clock.Advance(TimeSpan.FromHours(2));
        await Eventually.BeTrueAsync(async () => await CountAsync(
            "predictions where active is not null and made_at > now() + interval '1 hour'") == 300);
    }

    private async Task<JsonNode?> PredictionsAsync(string customer)
    {
        using var client = Service.CreateClient("read");
        return (await client.GetFromJsonAsync<JsonNode>($"/v1/customers/{customer}/profile"))!["predictions"];
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var database = new NpgsqlConnection(Database);
        await database.ExecuteAsync(sql);
    }
}
