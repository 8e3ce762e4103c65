using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An analyst works on cases, and looks into payments and rings.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class FraudCaseTests(DemoShop shop)
{
    private ShopApi Analyst => shop.As(Roles.Fraud);

    [Fact]
    public async Task A_new_case_appears_in_the_queue_and_is_decided_with_the_keyboard()
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud?sort=-changed");
        var ring = await PlantedRing.CreateAsync(shop);
        var link = tab.Page.Locator($"a[href^='{ring.CasePage}']");
        await Expect(link).ToHaveTextAsync("Ring of 6 customers");
        await tab.SeeAsync($"Case {(await Analyst.GetAsync("fraud", ring.CasePath))["position"]} ·");
        await tab.CheckLayoutAsync("fraud-queue");

        await link.ClickAsync();
        await tab.SeeAsync("£40.00 at risk in 4 payments");
        await tab.SeeAsync("is on the list ring_block", tab.Card("Why it was flagged"));
        await Expect(tab.Card("Payments").Locator("tbody tr")).ToHaveCountAsync(4);
        await Expect(tab.Card("Other payments").Locator("tbody tr")).ToHaveCountAsync(2);
        await tab.Page.Keyboard.PressAsync("a");
        await tab.FillAsync("Note", "Rang <b>the bank</b>", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("Rang <b>the bank</b>", tab.Card("Notes"));
        await tab.CheckLayoutAsync("fraud-case");

        await tab.Page.Keyboard.PressAsync("s");
        await tab.SubmitAsync();
        await tab.Button("End snooze").ClickAsync();
        await Expect(tab.Button("End snooze")).ToHaveCountAsync(0);
        await DecideAsync(tab, "g", "Genuine");
        await tab.Button("Reopen").ClickAsync();
        await tab.FillAsync("Reason", "A chargeback arrived.", tab.Dialog);
        await tab.SubmitAsync();
        await Expect(tab.Button("Fraud")).ToBeEnabledAsync();
        await DecideAsync(tab, "f", "Fraud");
        await tab.SeeAsync("Reopened the case. A chargeback arrived.", tab.Card("History"));
    }

    [Fact]
    public async Task The_next_case_is_taken_with_a_key_and_can_be_returned()
    {
        await PlantedRing.CreateAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud");

        await tab.Page.Keyboard.PressAsync("n");
        await tab.SeeAsync("Took the case.", tab.Card("History"));
        await tab.Page.GetByText("More actions").ClickAsync();
        await Expect(tab.Button("Unlock")).ToBeEnabledAsync();
        await tab.Button("Assign").ClickAsync();
        await tab.FillAsync("E-mail address", "", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("Unassigned");
        await Expect(tab.Button("Lock")).ToBeEnabledAsync();

        var taken = tab.Page.Url;
        await tab.Page.Locator("[data-shortcut=j]").WaitForAsync();
        await tab.Page.Keyboard.PressAsync("j");
        await Expect(tab.Page).Not.ToHaveURLAsync(taken);
    }

    [Fact]
    public async Task A_colleagues_lock_or_change_stops_a_decision_and_keeps_its_note()
    {
        var (ring, colleague) = (await PlantedRing.CreateAsync(shop), shop.As(Roles.Fraud, 2));
        await using var tab = await shop.OpenAsync(Roles.Fraud, ring.CasePage);
        await tab.Button("Fraud").ClickAsync();
        await tab.FillAsync("Note", "The card was stolen.", tab.Dialog);

        await colleague.PostAsync("fraud", $"{ring.CasePath}/lock");
        await tab.Button("Close as fraud", tab.Dialog).ClickAsync();
        await tab.SeeAsync("Someone else has locked the case", tab.Dialog);
        await colleague.PostAsync("fraud", $"{ring.CasePath}/unlock");
        await tab.Button("Close as fraud", tab.Dialog).ClickAsync();
        await tab.SeeAsync("changed in the meantime", tab.Dialog);
        await tab.SeeAsync("Unlocked the case.");
        await tab.SubmitAsync();

        Assert.Equal("The card was stolen.", (string?)(await Analyst.GetAsync("fraud", ring.CasePath))["note"]);
    }

    [Fact]
    public async Task A_case_is_opened_by_hand_merged_and_closed_from_the_queue()
    {
        var ring = await PlantedRing.CreateAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud");
        await tab.Button("Open a case").ClickAsync();
        await tab.FillAsync("Note", "The bank called.", tab.Dialog);
        await tab.Button("Open case", tab.Dialog).ClickAsync();
        await tab.SeeAsync("Enter a customer id or a device id.");
        await tab.FillAsync("Customer id", $"{ring.Name}-1", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("Allowed", tab.Card("Other payments"));

        await tab.Page.GetByText("More actions").ClickAsync();
        await tab.Button("Merge").ClickAsync();
        await tab.Dialog.Locator("select").SelectOptionAsync(ring.CaseId);
        await tab.FillAsync("Reason", "Same card", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("£40.00 at risk in 4 payments");

        await tab.GoToAsync("/fraud");
        await tab.FillAsync("Customer", $"{ring.Name}-6");
        await Expect(tab.Page.GetByRole(AriaRole.Checkbox)).ToHaveCountAsync(1);
        await tab.Page.GetByRole(AriaRole.Checkbox).CheckAsync();
        await tab.Button("Change selected").ClickAsync();
        await tab.Dialog.Locator("select").SelectOptionAsync("suspected");
        await tab.SubmitAsync();
        await tab.SeeToastAsync("Changed 1 case.");
        await tab.SeeAsync("No cases");
    }

    [Fact]
    public async Task A_refusal_is_found_by_its_order_and_explained_and_its_ring_is_inspected()
    {
        var ring = await PlantedRing.CreateAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/payments");
        await tab.CheckLayoutAsync("fraud-payments");
        await tab.FillAsync("Search", $"{ring.Name}-order-6");
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(1);
        await tab.Row("Blocked").GetByRole(AriaRole.Link).First.ClickAsync();

        await tab.SeeAsync("Blocked payment of £10.00");
        await tab.SeeAsync("is on the list ring_block", tab.Card("Reasons"));
        await tab.SeeAsync("New customer.", tab.Card("What was known"));
        await tab.CheckLayoutAsync("fraud-payment");
        await tab.Button("Set outcome").ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("Fraud", tab.Page.GetByRole(AriaRole.Group, new() { Name = "Outcome" }));

        await tab.Page.GetByText("Inspect the ring").ClickAsync();
        await Expect(tab.Card("Customers").Locator("tbody tr")).ToHaveCountAsync(6);
        await tab.CheckLayoutAsync("fraud-ring");

        // The legend and the node of the device are the two shapes in its colour, and the legend is drawn last.
        await tab.Page.Locator(".chart path[fill='#0ea5b7']").First.HoverAsync();
        await tab.SeeAsync($"Device <b>{ring.Name}</b>, used by 6 customers", tab.Card("Connections"));
        await tab.GoToAsync("/fraud/rings?sort=-grown");
        await tab.SeeAsync("Ring of 6 customers");
        var rings = (await Analyst.GetAsync("fraud", "/v1/rings/ranking?sort=-fraudAmount&limit=200")).AsArray()
            .Select(one => (Amount: (long)one!["fraudAmount"]!, (int)one["frauds"]!, (int)one["customers"]!)).ToArray();
        Assert.Contains((1_000L, 1, 6), rings);
        Assert.Equal(rings.OrderByDescending(one => one.Amount), rings);
        await tab.CheckLayoutAsync("fraud-rings");
    }

    [Fact]
    public async Task The_address_of_a_payment_is_blocked_until_a_day_without_a_list_being_prepared()
    {
        var (paymentId, year) = (DemoShop.NewId("listed"), TimeProvider.System.GetUtcNow().Year + 1);
        var email = $"{paymentId}@example.com";
        await Analyst.PostAsync("fraud", "/v1/assess", new { paymentId, email, amount = 900, currency = "GBP" });
        await using var tab = await shop.OpenAsync(Roles.Fraud, $"/fraud/payments/{paymentId}");

        await tab.Button("Add to list").ClickAsync();
        await tab.Dialog.Locator("select").SelectOptionAsync("blocked_emails");
        await tab.FillAsync("Reason", "Reported stolen", tab.Dialog);
        await tab.Dialog.GetByLabel("Expires").FillAsync($"{year}-06-15");
        await tab.SubmitAsync();

        var found = await Analyst.PostAsync("fraud", "/v1/lists/blocked_emails/search", new { text = email });
        Assert.StartsWith($"{year}-06-1", $"{found["items"]![0]!["expiresAt"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_results_of_a_rule_lead_to_its_payments()
    {
        var ring = await PlantedRing.CreateAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/results");
        await tab.SeeAsync("%", tab.Card("Chargebacks by month"));
        await tab.CheckLayoutAsync("fraud-results");

        await tab.Row("List ring_block").GetByRole(AriaRole.Link).Last.ClickAsync();

        await Expect(tab.Row(ring.Name)).ToContainTextAsync("Blocked");
    }

    [Fact]
    public async Task There_are_four_tabs()
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/rules");
        await Expect(tab.Page.Locator("nav[aria-label=Fraud] a"))
            .ToHaveTextAsync(["Queue", "Payments", "Fraud rules", "Fraud results"]);
        await Expect(tab.Page.Locator(".views a"))
            .ToHaveTextAsync(["Fraud rules", "Lists", "Counters", "Clearances"]);
    }

    [Fact]
    public async Task An_unknown_id_is_named_as_such()
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, $"/fraud/cases/{Guid.NewGuid()}");
        await tab.SeeAsync("Case not found");
        await tab.GoToAsync("/fraud/payments/unknown");
        await tab.SeeAsync("Payment not found");
        await tab.GoToAsync($"/fraud/rings/{Guid.NewGuid()}");
        await tab.SeeAsync("Ring not found");
    }

    [Fact]
    public async Task Every_change_is_audited_without_customers_or_notes()
    {
        var (ring, other) = (await PlantedRing.CreateAsync(shop), await PlantedRing.CreateAsync(shop));
        var note = $"About {ring.Name}";
        var taken = $"/v1/cases/{(await Analyst.PostAsync("fraud", "/v1/cases/next"))["caseId"]}";
        var caseId = Guid.NewGuid();
        var path = $"/v1/cases/{caseId}";
        (string Path, object? Body)[] changes =
        [
            ($"{taken}/assign", null),
            ($"{taken}/unlock", null),
            ("/v1/cases", new { caseId, customerId = $"{ring.Name}-1", note }),
            ($"{path}/investigate", null),
            ($"{path}/notes", new { note }),
            ($"{path}/lock", null),
            ($"{path}/snooze", null),
            ($"{path}/merge", new { cases = new[] { ring.CaseId, other.CaseId } }),
            ($"/v1/alerts/{ring.AlertId}/resolve", new { outcome = "suspected", note }),
            ($"/v1/alerts/{other.AlertId}/resolve", new { outcome = "confirmed_fraud" }),
            ($"{path}/close", new { outcome = "confirmed_fraud", note }),
            ($"{path}/block", null),
            ($"{path}/reopen", new { reason = "Closed by mistake." }),
            ("/v1/cases/bulk",
                new { action = "close", cases = new[] { new { caseId } }, with = new { outcome = "suspected" } }),
            ("/v1/labels", new { paymentId = $"{ring.Name}/pay-1", fraud = true }),
        ];
        foreach (var change in changes)
        {
            await Analyst.PostAsync("fraud", change.Path, change.Body);
        }

        await Analyst.AssertAuditedAsync("fraud", one => one.Path.Split('/')[2] is "cases" or "alerts" or "labels");
        var records = await Analyst.GetAsync("fraud", $"/v1/audit?subject=case:{caseId}");
        Assert.Equal("investigating", (string?)records[0]!["before"]!["state"]);
        Assert.Equal("closed", (string?)records[0]!["after"]!["state"]);
        Assert.DoesNotContain(ring.Name, records.ToJsonString(), StringComparison.Ordinal);
    }

    private static async Task DecideAsync(ConsoleTab tab, string key, string outcome)
    {
        await tab.Page.Keyboard.PressAsync(key);
        await Expect(tab.Dialog.GetByLabel("Note")).ToBeFocusedAsync();
        await tab.Page.Keyboard.PressAsync("Enter");
        await Expect(tab.Dialog).ToHaveCountAsync(0);
        await Expect(tab.Card("Payments").GetByText(outcome, new() { Exact = true })).ToHaveCountAsync(4);
    }
}
