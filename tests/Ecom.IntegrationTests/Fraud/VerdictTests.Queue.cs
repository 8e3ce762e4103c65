using System.Text.Json.Nodes;
using Ecom.Fraud.Alerts;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <content>One attack is one case, and cases are ranked and found.</content>
public sealed partial class VerdictTests
{
    [Theory]
    [InlineData("email", "same@example.com", "odd other odd_too", "email")]
    [InlineData("deviceId", "same", "odd other odd_too", "device")]
    [InlineData("customerId", "same", "odd other odd_too", "")]
    [InlineData("shippingAddress", "2 Mill Lane, York", "odd other address_many odd_too", "address")]
    [InlineData("cardBin", "400000", "bin_many bin_many bin_many", "bin")]
    [InlineData("ip", "203.0.113.#", "network_many network_many", "ipnetwork")]
    [InlineData("customerId", "new-#", "odd odd odd odd odd odd odd odd", "shop")]
    [InlineData("email", "#@example.com", "mailbox_many mailbox_many mailbox_many mailbox_many mailbox_many"
        + " mailbox_many mailbox_many mailbox_many", "shop")]
    public async Task An_attack_is_one_case_without_the_bystander(string field, string value, string rules, string link)
    {
        await shop.PayAsync("other", Buyer, new { cardBin = "400000", ip = "203.0.113.200" });
        foreach (var (at, rule) in rules.Split(' ').Index())
        {
            var shared = new JsonObject { [field] = value.Replace("#", $"{at + 1}", StringComparison.Ordinal) };
            await shop.PayAsync(rule, shared, new { cardFingerprint = $"{_id}-{at}" });
        }

        Assert.Equal(
            ["1 ", $"{rules.Split(' ').Length} {link}"],
            Read(await shop.GetAsync("cases/queue?sort=payments"), "payments", "linkedBy"));
    }

    [Fact]
    public async Task A_bystander_of_a_shop_wide_attack_can_be_cleared_and_is_not_blocked_by_default()
    {
        var attack = await shop.PayAsync("shop_many", new { cardFingerprint = $"tested-{_id}", succeeded = false });
        var known = await shop.PayAsync("shop_many", Buyer);
        await shop.PayAsync("shop_many", new { deviceId = _id });
        await shop.PostAsync($"alerts/{known["alertId"]}/resolve", new { outcome = Genuine });

        var offered = await shop.GetAsync($"cases/{await shop.CloseAsync(attack, Confirmed)}/block-suggestions");

        Assert.Equal(["card ", "device surge"], Read(offered, "entity", "warning"));
        Assert.False(await IsFlaggedAsync("shop_many", Buyer));
    }

    [Fact]
    public async Task A_shop_wide_attack_does_not_take_in_a_case_that_has_its_own_cause()
    {
        await shop.PayAsync("odd", Buyer);
        await shop.PayAsync("shop_many", Buyer);
        await shop.PayAsync("shop_many");

        Assert.Equal(["1", "2"], Read(await shop.GetAsync("cases/queue?sort=payments"), "payments"));
    }

    [Fact]
    public async Task Concurrent_payments_of_a_surge_end_in_one_case()
    {
        await Task.WhenAll(Enumerable.Range(0, 30).Select(at => shop.PayAsync("odd", new { customerId = _id + at })));

        Assert.Equal(["30"], Read(await shop.GetAsync("cases/queue"), "payments"));
    }

    [Fact]
    public async Task The_first_payment_of_a_surge_joins_it_even_if_it_arrives_last()
    {
        var now = TimeProvider.System.GetUtcNow();
        foreach (var at in Enumerable.Range(0, 8))
        {
            await shop.PayAsync("odd", new { customerId = _id + at, attemptedAt = now.AddSeconds(-at) });
        }

        Assert.Equal(["8"], Read(await shop.GetAsync("cases/queue"), "payments"));
    }

    [Fact]
    public async Task A_reason_that_is_this_common_every_day_is_no_surge()
    {
        var now = TimeProvider.System.GetUtcNow();
        foreach (var days in Enumerable.Repeat(0, 8).Concat([1, 1, 2, 2]).OrderDescending())
        {
            await shop.PayAsync("odd", new { attemptedAt = now.AddDays(-days), shippingAddress = "The store, Bath" });
        }

        Assert.Equal(12, (await shop.GetAsync("cases/queue")).AsArray().Count);
    }

    [Fact]
    public async Task A_case_that_someone_works_on_takes_in_the_others()
    {
        await shop.PayAsync("odd", Buyer);
        var taken = await shop.GetCaseAsync(await shop.PayAsync("odd", new { deviceId = _id }));
        await shop.PostAsync($"cases/{taken}/assign", new { assignee = "analyst" });
        await shop.PayAsync("odd", Buyer, new { deviceId = _id });

        Assert.Equal([$"{taken} 3"], Read(await shop.GetAsync("cases/queue"), "caseId", "payments"));
    }

    [Fact]
    public async Task A_full_alert_is_continued_in_the_same_case()
    {
        await shop.PayAsync("odd", Buyer);
        await shop.QueryAsync($"update alerts set occurrences = {AlertRow.MaxPayments}");
        await shop.PayAsync("odd", Buyer);

        Assert.Equal(["2"], Read(await shop.GetAsync("cases/queue"), "alerts"));
    }

    [Fact]
    public async Task The_budget_goes_to_the_highest_expected_loss_and_the_rest_waits()
    {
        await shop.CloseAsync(await shop.PayAsync("other"), "inconclusive");
        var large = await shop.PayAsync("odd", new { amount = 20_500 });
        await shop.PayAsync("odd", Buyer);
        var twice = await shop.PayAsync("odd", Buyer);

        // Two frauds cost two dispute fees, which outweighs the larger amount.
        var (within, beyond) = (2 * (long)twice["risk"]!["expectedLoss"]!, (long)large["risk"]!["expectedLoss"]!);
        var budget = new JsonArray(await shop.GetAsync("cases/budget"));
        Assert.Equal(
            [$"1 1 {within} 1 {beyond}"],
            Read(budget, "used", "within", "withinExpectedLoss", "beyond", "beyondExpectedLoss"));
        Assert.Equal([$"{beyond}"], Read(await shop.GetAsync("cases/queue?view=beyond-budget"), "expectedLoss"));
        Assert.Equal(beyond, (long)(await shop.GetAsync("cases/queue"))[0]!["expectedLoss"]!);
        Assert.Equal(within, (long)(await shop.PostAsync("cases/next?sort=-expectedLoss"))["expectedLoss"]!);
        Assert.Equal([$"{beyond}"], Read(await shop.GetAsync("cases/queue?assigned=false"), "expectedLoss"));
        var alert = await shop.GetAsync($"alerts/{twice["alertId"]}");
        Assert.True(JsonNode.DeepEquals(twice["risk"], alert["risk"]));
        Assert.True(JsonNode.DeepEquals(twice["risk"], alert["raised"]!["risk"]));
    }

    [Theory]
    [InlineData("address", "shippingAddress", "shipping_address", "5 Elm St, Bath", "address")]
    [InlineData("address", "billingAddress", "billing_address", "6 Elm St, Bath", "address")]
    [InlineData("email", "email", "email", "ex.act+1@gmail.com", "mailbox")]
    public async Task Features_are_found_by_the_exact_hash(
        string entity, string field, string text, string value, string prefix)
    {
        var texts = (await shop.PayAsync("none", new JsonObject { [field] = value }))["texts"]!;

        Assert.NotEqual($"{texts[text]}", $"{texts["mailbox"] ?? texts[$"normalized_{text}"]}");
        var features = (await shop.GetAsync($"features/{entity}/{texts[text]}"))["features"]!;
        Assert.Equal(1, (double?)features[$"{prefix}_payments_14d"]);
    }

    [Theory]
    [InlineData("card", "cardNumber", "4242 4242 4242 4242", "4242424242424242")]
    [InlineData("email", "email", "found@gmail.com", "fo.und+1@gmail.com")]
    public async Task Payments_alerts_and_cases_are_found_by(string entity, string field, string sent, string value)
    {
        await shop.PayAsync("odd", Buyer);
        await shop.PayAsync("odd", new JsonObject { [field] = sent });
        await shop.PayAsync("none", new JsonObject { [field] = sent });

        var filter = $"identifier={(await shop.PostAsync("identifiers/hash", new { entity, value }))["identifier"]}";
        Assert.Equal(2, (await shop.GetAsync($"decisions?{filter}")).AsArray().Count);
        Assert.Single((await shop.GetAsync($"alerts?{filter}&assigned=false"))["items"]!.AsArray());
        Assert.Single((await shop.GetAsync($"cases?{filter}"))["items"]!.AsArray());
        await shop.PostAsync("identifiers/hash", new { entity, value = "" }, 400);
    }
}
