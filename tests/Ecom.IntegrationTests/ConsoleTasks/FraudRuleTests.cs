using System.Net;
using System.Text;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The fraud team's work on rules and lists.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class FraudRuleTests(DemoShop shop)
{
    private readonly string _name = DemoShop.NewId("test");
    private readonly ShopApi _analyst = shop.As(Roles.Fraud);

    private object Draft => new { code = _name, when = $"device == \"{_name}\"", action = "Block", text = "A test." };

    [Fact]
    public async Task One_analyst_drafts_and_tests_a_rule_and_only_the_other_approves_it()
    {
        await AssessAsync();
        await using var author = await shop.OpenAsync(Roles.Fraud, "/fraud/rules");
        await author.CheckLayoutAsync("fraud-rules");
        await author.Page.GetByText("New rule").ClickAsync();
        await author.FillAsync("Name", _name);
        await author.FillAsync("Reason", "A <b>known</b> device.");
        await author.FillAsync("Condition", "amont > 1");
        await author.SeeAsync("Did you mean 'amount'?");
        await author.Button("Save draft").ClickAsync();
        await author.SeeAsync("Correct the condition first.");
        await author.FillAsync("Condition", "amount > 300.50");
        await author.Button("Save draft").ClickAsync();
        await author.SeeAsync("Add the currency: 300.50 GBP.");
        await author.FillAsync("Condition", "amount > 500 USD");
        await author.SeeAsync("the shop's currency, GBP");
        await author.FillAsync(
            "Condition", $"device == \"{_name}\" and not passed_3ds and amount < 25.01 GBP and 24.99 GBP <");
        await author.Button("amount").ClickAsync();
        await author.SeeAsync("The condition is valid.");
        await author.Page.GetByLabel("Action", new() { Exact = true }).SelectOptionAsync("Block");
        await author.Button("Save draft").ClickAsync();

        await author.Button("Run back-test").ClickAsync();
        await author.SeeAsync("→ Blocked", author.Card("Back-test"));
        await author.Button("Run in shadow").ClickAsync();
        await Expect(author.Card("Shadow results")).ToBeVisibleAsync();
        await Eventually.BeTrueAsync(async () =>
        {
            await AssessAsync();
            return (int?)(await _analyst.GetAsync("fraud", $"/v1/rules/{_name}/versions/1"))["shadow"]?["held"] > 0;
        });
        await author.SeeAsync("Matched", author.Card("Shadow results"));
        await author.SeeAsync("A <b>known</b> device.");
        await author.CheckLayoutAsync("fraud-rule");
        await Expect(author.Button("Approve")).ToHaveCountAsync(0);

        await using var colleague = await shop.OpenAsync(Roles.Fraud, author.Page.Url, number: 2);
        await colleague.Button("Approve").ClickAsync();
        await colleague.SubmitAsync();
        await Expect(colleague.Row("Version 1 activated")).ToContainTextAsync(DemoShop.GetName(Roles.Fraud, 2));
        await colleague.Button("Disable").ClickAsync();
        await colleague.SubmitAsync();
        await colleague.GoToAsync($"/fraud/rules?search={_name}");
        await Expect(colleague.Row(_name)).ToContainTextAsync("Disabled");
    }

    [Fact]
    public async Task A_default_rule_leads_with_a_sentence_and_its_results()
    {
        await _analyst.PostAsync(
            "fraud", "/v1/assess", new { paymentId = _name, amount = 2500, currency = "GBP", cvcResult = "mismatch" });
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/rules?search=mismatch");
        await tab.Link("Bank code mismatch").ClickAsync();

        await tab.SeeAsync("security code is wrong. Adds points by a formula.");
        await tab.SeeAsync("Matched in 30 days");
        await Expect(tab.Page.Locator("pre").First).ToBeHiddenAsync();
        await tab.Page.Locator("summary", new() { HasText = "Formula" }).ClickAsync();
        await tab.SeeAsync("The buyer used this card two or more days ago.");
    }

    [Fact]
    public async Task A_rule_that_trusts_is_not_said_to_stop_payments()
    {
        var payment = new { paymentId = _name, amount = 2500, currency = "GBP", threeDsResult = "authenticated" };
        await _analyst.PostAsync("fraud", "/v1/assess", payment);
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/rules?search=trust_verified");
        await Expect(tab.Row("Trust verified").Locator("[data-title='Stopped']")).ToHaveTextAsync("–");

        await tab.Link("Trust verified").ClickAsync();
        await tab.SeeAsync("Fraud let through");
        await tab.GoToAsync("/fraud/results");
        await Expect(tab.Card("By rule")).Not.ToContainTextAsync("Trust verified");
    }

    [Fact]
    public async Task A_rule_can_have_points_and_a_group()
    {
        await _analyst.PostAsync("fraud", "/v1/rules", Draft);
        await using var tab = await shop.OpenAsync(Roles.Fraud, $"/fraud/rules/{_name}?edit=true");
        await Expect(tab.Card("Fields").Locator("li button").First).ToHaveTextAsync("amount");
        await Expect(tab.Button("no_outage_factor")).ToHaveCountAsync(0);
        await tab.FillAsync("Find a field", "outage");
        await Expect(tab.Button("no_outage_factor")).ToBeVisibleAsync();
        await tab.Page.GetByLabel("Strength").SelectOptionAsync("points");
        await tab.FillAsync("Points", "log(amont)");
        await tab.FillAsync("Group", "Known devices");
        await tab.SeeAsync("Did you mean 'amount'?");
        await tab.CheckLayoutAsync("fraud-rule-points");
        await tab.FillAsync("Points", "log(amount)");
        await tab.SeeAsync("The points are valid.");
        await tab.Button("Save draft").ClickAsync();

        await tab.SeeAsync("log(amount)", tab.Card("Version 2"));
        await tab.SeeAsync("Adds points by a formula.", tab.Card("Versions"));
        var rule = (await _analyst.GetAsync("fraud", $"/v1/rules/{_name}/versions/2"))["rule"]!;
        Assert.Equal(("known_devices", "Score"), ((string?)rule["group"], (string?)rule["action"]));
    }

    [Fact]
    public async Task An_edit_becomes_a_new_version_that_can_be_rolled_back()
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, $"/fraud/rules/{_name}");
        await tab.SeeAsync("There is no rule with this name");
        await _analyst.PostAsync("fraud", "/v1/rules", Draft);
        await shop.As(Roles.Fraud, 2).PostAsync("fraud", $"/v1/rules/{_name}/versions/1/activate");

        await tab.GoToAsync($"/fraud/rules/{_name}?edit=true");
        await tab.FillAsync("Weight", "0.35");
        await tab.Button("Save draft").ClickAsync();
        await tab.SeeAsync("Block, with a weight of 0.35", tab.Card("Version 2"));
        await shop.As(Roles.Fraud, 2).PostAsync("fraud", $"/v1/rules/{_name}/versions/2/activate");
        await tab.GoToAsync(tab.Page.Url);
        await tab.Button("Roll back").ClickAsync();
        await tab.SubmitAsync();

        await tab.SeeAsync("Active", tab.Card("Version 1"));
        await _analyst.PostAsync("fraud", $"/v1/rules/{_name}/versions/1/retire");
    }

    [Theory]
    [InlineData(Roles.Fraud)]
    [InlineData(Roles.Admin)]
    public async Task The_service_lets_no_person_approve_their_own_rule(string role)
    {
        var version = $"/v1/rules/{_name}/versions/1";
        await shop.As(role).PostAsync("fraud", "/v1/rules", Draft);

        using var response = await shop.As(role).SendAsync(HttpMethod.Post, "fraud", $"{version}/activate");

        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
        await _analyst.PostAsync("fraud", $"{version}/retire");
    }

    [Fact]
    public async Task An_analyst_fills_a_list_by_hand_and_from_a_file()
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/lists");
        await tab.CheckLayoutAsync("fraud-lists");
        await tab.Button("New list").ClickAsync();
        await tab.FillAsync("Name", _name, tab.Dialog);
        await tab.FillAsync("Description", "Known fraudsters", tab.Dialog);
        await tab.SubmitAsync();
        await tab.Button("Add entry").ClickAsync();
        await tab.FillAsync("E-mail", "thief", tab.Dialog);
        await tab.FillAsync("Reason", "<b>Chargebacks</b>", tab.Dialog);
        await tab.Button("Add", tab.Dialog).ClickAsync();
        await tab.SeeAsync("Required: an e-mail address", tab.Dialog);
        await tab.FillAsync("E-mail", $"thief@{_name}.example", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("<b>Chargebacks</b>");

        // Sending this much text into the page would block it for seconds.
        await tab.Page.Locator("[type=file]").EvaluateAsync(
            """
            input => {
                const choice = new DataTransfer();
                choice.items.add(new File([new Uint8Array(2_100_000)], "list.csv"));
                input.files = choice.files;
                input.dispatchEvent(new Event("change", { bubbles: true }));
            }
            """);
        await tab.Button("Upload").ClickAsync();
        await tab.SeeAsync("larger than 2 MB");
        await UploadAsync(tab, $"E-mail;Reason;Expires\na@{_name}.example;Stolen card;2099-01-31\nb\nc@d.example");
        await tab.SeeAsync("2 entries saved, 1 row rejected.");
        await Expect(tab.Row("Line 3")).ToContainTextAsync("an e-mail address");
        await Expect(tab.Row("Stolen card")).ToContainTextAsync("31 Jan 2099");
        await tab.CheckLayoutAsync("fraud-list");
        await UploadAsync(tab, await tab.DownloadAsync(tab.Button("Export CSV", tab.Card("Entries"))));
        await tab.SeeAsync("3 entries saved, 0 rows rejected.");
        await Expect(tab.Card("Entries").Locator("tbody tr")).ToHaveCountAsync(3);

        await tab.FillAsync("Search", $"A@{_name}.example");
        await Expect(tab.Card("Entries").Locator("tbody tr")).ToHaveCountAsync(1);
        await tab.Button("Remove", tab.Row("Stolen card")).ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("No entry matches");
        await tab.Button("Edit").ClickAsync();
        await tab.Dialog.GetByLabel("Action").SelectOptionAsync("Score");
        await tab.SubmitAsync();
        await tab.SeeAsync("Only used by rules", tab.Card("Settings"));
    }

    [Fact]
    public async Task Every_change_to_a_rule_or_list_is_audited_without_personal_data()
    {
        var (rule, list) = ($"/v1/rules/{_name}", $"/v1/lists/{_name}");
        await shop.As(Roles.Fraud, 2).PostAsync("fraud", "/v1/rules", Draft);
        await _analyst.PostAsync("fraud", $"{rule}/versions/1/shadow");
        await _analyst.PostAsync("fraud", $"{rule}/versions/1/activate");
        await _analyst.PostAsync("fraud", "/v1/rules", Draft);
        await shop.As(Roles.Fraud, 2).PostAsync("fraud", $"{rule}/versions/2/activate");
        await _analyst.PostAsync("fraud", $"{rule}/rollback");
        await _analyst.PostAsync("fraud", $"{rule}/versions/1/retire");
        await _analyst.PostAsync("fraud", "/v1/lists", new { name = _name, entity = "customer", description = "Old" });
        await _analyst.PutAsync("fraud", list, new { description = "New" });
        var entry = await _analyst.PostAsync("fraud", $"{list}/entries", new { value = "private", reason = "private" });
        await _analyst.DeleteAsync("fraud", $"{list}/entries/{entry["position"]}");
        await _analyst.PostAsync("fraud", $"{list}/import?reason=x", new StringContent("value\nprivate\nprivate-2"));
        await _analyst.GetAsync("fraud", $"{list}/export");
        await _analyst.PostAsync("fraud", $"{list}/approve");
        await _analyst.PostAsync("fraud", $"{list}/clear");

        await _analyst.AssertAuditedAsync("fraud", operation => operation.Path.Split('/')[2] is "rules" or "lists");
        var records = await _analyst.GetAsync("fraud", $"/v1/audit?subject=list:{_name}");
        Assert.Equal(2, (int)records[0]!["before"]!["entries"]!);
        Assert.DoesNotContain("private", records.ToJsonString(), StringComparison.Ordinal);
    }

    private static async Task UploadAsync(ConsoleTab tab, string text)
    {
        await tab.Page.Locator("[type=file]").SetInputFilesAsync(
            new FilePayload { Name = "list.csv", MimeType = "text/csv", Buffer = Encoding.UTF8.GetBytes(text) });
        await tab.Button("Upload").ClickAsync();
    }

    private async Task AssessAsync() => await _analyst.PostAsync(
        "fraud",
        "/v1/assess",
        new { paymentId = DemoShop.NewId("pay"), deviceId = _name, amount = 2500, currency = "GBP" });
}
