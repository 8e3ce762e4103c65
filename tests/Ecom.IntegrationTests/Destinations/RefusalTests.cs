using System.Text.Json.Nodes;
using Ecom.Contracts.Profiles;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Destinations;

/// <summary>Audiences whose purpose is not marketing.</summary>
public sealed class RefusalTests(Backends backends) : DestinationFixture(backends)
{
    [Fact]
    public async Task Someone_who_refuses_marketing_is_in_no_file_list_campaign_or_mailing()
    {
        string[] customers = ["early", "late", "silent"];
        await AddCustomersAsync("other");
        Array.ForEach(Tools, tool => Array.ForEach(customers, customer => tool.AddContact(customer)));
        await IdentifyAsync(new { country = "GB", consents = new { analytics = true } }, customers);
        await IdentifyAsync(new { consents = new { marketing = false } }, "early");
        await ConnectAsync();
        await WaitForProfileAsync("early", _ => true);
        var condition = new { name = "British", purpose = "analytics", condition = "country == \"GB\"" };
        var id = $"{(await SendAsync("POST /v1/audiences", condition))["audience"]!["audienceId"]}";
        await AddSyncsAsync(id);
        await SettleAsync();
        Assert.DoesNotContain("early", await ExportAsync($"audiences/{id}"), StringComparison.Ordinal);
        await WaitForMembersAsync(Tools, "late", "silent");
        var campaign = await SendAsync(
            "POST /v1/campaigns", new { name = "Spring", audienceId = id, windowDays = 7, controlShare = 0.01 });
        await Eventually.BeTrueAsync(async () => await CountAsync("campaign_members") == 2);

        // The control group is drawn by chance, and is left out of the lists.
        await ExecuteAsync("update campaign_members set is_control = false");

        await IngestAsync("/v1/identify", new
        {
            userId = "late", traits = new { consents = new { marketing = false } }, context = new { backfill = true },
        });

        await WaitForMembersAsync(Tools, "silent");
        await DrainAsync();
        Assert.DoesNotContain("late", await ExportAsync($"audiences/{id}"), StringComparison.Ordinal);
        Assert.DoesNotMatch("late", await ExportAsync($"campaigns/{campaign["campaignId"]}"));
        Assert.Contains(Moves, move => move is CustomerLeftAudience { CustomerId: "late", Cause: "consent" });
        var preview = await SendAsync("POST /v1/audiences/preview", condition);
        Assert.Equal("1 1", $"{preview["size"]} {preview["consenting"]}");
        var recipients = await SendAsync(
            "POST /v1/recipients", new { customerIds = customers, purpose = "analytics", requireConsent = true });
        Assert.Equal(
            ["no_consent", "no_consent", null], ((JsonArray)recipients).Select(one => (string?)one!["excluded"]));
    }

    private async Task<string> ExportAsync(string list)
    {
        using var marketer = Service.CreateClient("admin");
        return await marketer.GetStringAsync($"/v1/{list}/export?predictions=false");
    }
}
