using Ecom.Hosting.Keys;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The fraud team's work on the shop's own fields and counters.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class FraudCounterTests(DemoShop shop)
{
    private readonly string _name = DemoShop.NewId("code");

    [Fact]
    public async Task An_analyst_defines_a_received_field_and_counts_payments_by_it()
    {
        await AssessAsync("first");
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/counters");
        await tab.Row(_name).GetByText("Define", new() { Exact = true }).ClickAsync();
        await tab.SubmitAsync();
        await tab.Button("New counter").ClickAsync();
        await tab.FillAsync("Name", _name, tab.Dialog);
        await tab.Dialog.GetByLabel("Count", new() { Exact = true }).SelectOptionAsync("sum");
        await tab.Dialog.GetByLabel("Per", new() { Exact = true }).SelectOptionAsync($"field(\"{_name}\")");
        await tab.Dialog.GetByText("Preview on past payments").ClickAsync();
        await tab.SeeAsync("Half are at most £12.34");
        await tab.SubmitAsync();
        await tab.SeeAsync("Ready", tab.Row($"counter(\"{_name}\")"));
        await tab.CheckLayoutAsync("fraud-counters");

        await AssessAsync("second");
        await tab.Row($"counter(\"{_name}\")").GetByText("Delete").ClickAsync();
        await tab.SubmitAsync();
        await tab.Row($"field(\"{_name}\")").GetByText("Delete").ClickAsync();
        await tab.SubmitAsync();
        await tab.GoToAsync($"/fraud/payments/{_name}-second");
        await Expect(tab.Card("Your fields and counters")).ToContainTextAsync("<b>SALE</b>");
        await Expect(tab.Card("Your fields and counters")).ToContainTextAsync("2,468");
    }

    private async Task AssessAsync(string id) => await shop.As(Roles.Fraud).PostAsync("fraud", "/v1/assess", new
    {
        paymentId = $"{_name}-{id}",
        amount = 1_234,
        currency = "GBP",
        fields = new Dictionary<string, string> { [_name] = "<b>SALE</b>" },
    });
}
