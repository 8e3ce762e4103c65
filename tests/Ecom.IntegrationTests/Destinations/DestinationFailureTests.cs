using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Destinations;

public sealed class DestinationFailureTests(Backends backends) : DestinationFixture(backends)
{
    [Fact]
    public async Task Membership_is_exact_after_rate_limits_timeouts_and_a_restart()
    {
        await AddCustomersAsync([.. Enumerable.Range(0, 1_300).Select(number => $"c{number}")]);
        foreach (var tool in Tools)
        {
            var faults = new Queue<MockFault>(
                [MockFault.Unavailable, MockFault.RateLimit, MockFault.None, MockFault.AppliedWithoutResponse]);
            tool.Fault = request => request.AddsMembers && faults.TryDequeue(out var fault) ? fault : MockFault.None;
        }

        var audience = await ConnectAsync(controlShare: 0.1);
        await Task.WhenAll(Tools.Select(tool =>
            WaitForStatusAsync(tool, _ => tool.Requests.Count(request => request.AddsMembers) >= 4)));
        await RestartServiceAsync(() => { });
        var members = await ReadMembersAsync($"/v1/audiences/{audience}");
        Assert.InRange(members.Length, 1_001, 1_299);
        await WaitForMembersAsync(Tools, members);
        Assert.All(Tools, tool => Assert.Equal(members.Length, tool.Contacts.Values.Count(one => one.WasSent)));

        // A campaign's control group also leaves the list of its audience.
        var campaign = await SendAsync(
            "POST /v1/campaigns", new { name = "Spring", audienceId = audience, controlShare = 0.2, windowDays = 14 });
        var recipients = await ReadMembersAsync($"/v1/campaigns/{campaign["campaignId"]}");
        Assert.InRange(recipients.Length, 1, members.Length - 1);
        await WaitForMembersAsync(Tools, recipients);
        await AddSyncsAsync($"{campaign["campaignId"]}");
        await WaitForMembersAsync(Tools, recipients);
    }

    [Fact]
    public async Task A_customer_who_leaves_during_a_failure_is_removed_or_never_added()
    {
        await ConnectAsync();

        // Predictions would go out while the customer still consents.
        await Task.WhenAll(Tools.Select(tool => SendAsync($"PUT {Paths[tool]}", new { sendPredictions = false })));
        await WaitForMembersAsync(Tools);
        FailAdditions(MockFault.AppliedWithoutResponse);
        await AddCustomersAsync("ann");
        await Task.WhenAll(Tools.Select(tool => WaitForStateAsync(tool, "failing")));
        await Eventually.BeTrueAsync(() => Tools.All(tool => tool.GetMembers(Lists[tool]) is ["ann"]));
        await IdentifyAsync(new { country = "DE" }, "ann");
        await WaitForMembersAsync(Tools);

        FailAdditions(MockFault.RateLimit);
        await AddCustomersAsync("bob");
        await Task.WhenAll(Tools.Select(tool => WaitForStatusAsync(tool, status => status["error"] is not null)));

        // Without comparisons, only the check at the time of sending can hold the customer back.
        await ExecuteAsync("update destination_syncs set compare_at = 'infinity'");
        await IdentifyAsync(new { consents = new { marketing = false } }, "bob");
        await Task.WhenAll(Tools.Select(tool => WaitForStatusAsync(tool, status => status["error"] is null)));
        await SyncNowAsync();
        await WaitForMembersAsync(Tools);
        Assert.All(Tools, tool => Assert.False(tool.Find("bob")!.WasSent));

        void FailAdditions(MockFault fault) =>
            Array.ForEach(Tools, tool => tool.Fault = request => request.AddsMembers ? fault : MockFault.None);
    }

    [Fact]
    public async Task A_revoked_key_stops_all_requests_and_an_erasure_of_all_ids_follows_its_replacement()
    {
        await AddCustomersAsync("ann", "ann-old", "bob");
        await ConnectAsync();
        await WaitForMembersAsync(Tools, "ann", "ann-old", "bob");
        await IngestAsync("/v1/customers/ann/merge", new { sourceId = "ann-old", reason = "Registered twice" });
        await WaitForMembersAsync(Tools, "ann", "bob");

        Array.ForEach(Tools, tool => tool.ApiKey = "pk_new");
        await IngestAsync("/v1/customers/ann/erase");
        var waiting = await WaitForErasureAsync("ann", one => one["error"] is not null && one["finishedAt"] is null);
        Assert.All(waiting, one => Assert.Contains("Replace the key", $"{one!["error"]}", StringComparison.Ordinal));
        var requests = Tools.Sum(tool => tool.Requests.Count);
        await RestartServiceAsync(() => { });
        await AddCustomersAsync("cem");
        await Eventually.BeTrueAsync(async () => await CountAsync("destination_members") == 6);
        Assert.Equal(requests, Tools.Sum(tool => tool.Requests.Count));

        // The same contact id is somebody else in another account.
        var brevo = (BrevoMock)Tools[1];
        brevo.Account = "second";
        await SendAsync($"PUT {Paths[brevo]}", new { brevo.ApiKey });
        var refused = await WaitForStateAsync(brevo, "unauthorized");
        Assert.Contains("same Brevo account", $"{refused["error"]}", StringComparison.Ordinal);
        brevo.Account = "first";

        await Task.WhenAll(Tools.Select(tool => SendAsync($"PUT {Paths[tool]}", new { tool.ApiKey })));
        await WaitForErasureAsync("ann", one => one["finishedAt"] is not null);
        await WaitForMembersAsync(Tools, "bob", "cem");
        Assert.All(Tools, tool => Assert.Equal(2, tool.Contacts.Count));
    }

    [Fact]
    public async Task Changes_in_the_tool_are_repaired_and_nothing_is_left_behind()
    {
        await AddCustomersAsync("ann", "bob", "cem");

        // This unsubscribe is older than the grant.
        Array.ForEach(Vendors, tool => tool.Find("cem")!.UnsubscribedAt = DateTimeOffset.UtcNow.AddDays(-2));
        var listId = await ConnectAsync();
        await WaitForMembersAsync(Tools, "ann", "bob", "cem");
        foreach (var tool in Vendors)
        {
            tool.Find("ann")!.Lists.Clear();
            tool.Contacts.TryRemove(tool.Find("bob")!.Id, out _);
            tool.AddContact("stranger").SetMember(Lists[tool], true);
        }

        await SyncNowAsync();
        foreach (var (tool, status) in Vendors.Zip(await WaitForMembersAsync(Vendors, "ann", "cem")))
        {
            await WaitForStatusAsync(tool, read => (int)read["syncs"]![0]!["unmatched"]! == 1);
            await SendAsync($"DELETE {Paths[tool]}/syncs/{status["syncs"]![0]!["syncId"]}");
            await WaitForStatusAsync(tool, read => read["syncs"]!.AsArray().Count == 0);
            Assert.Empty(tool.GetMembers(Lists[tool]));

            var remoteListId = Lists[tool] = Enumerable.Range(0, 60).Select(at => tool.AddList($"{at}")).ToArray()[0];
            tool.Find("stranger")!.SetMember(remoteListId, true);
            Assert.Equal(61, (await SendAsync($"GET {Paths[tool]}/lists")).AsArray().Count);
            await SendAsync($"POST {Paths[tool]}/syncs", new { listId, remoteListId = "7" }, 400);
            await SendAsync($"POST {Paths[tool]}/syncs", new { listId, remoteListId }, 409);
            await SendAsync($"POST {Paths[tool]}/syncs", new { listId, remoteListId, replaceMembers = true });
        }

        await WaitForMembersAsync(Vendors, "ann", "cem");
        await SendAsync($"DELETE {Paths[Tools[2]]}");
        await Eventually.BeTrueAsync(async () => await CountAsync("destinations") == 2);
        Assert.Empty(Tools[2].GetMembers(Lists[Tools[2]]));
        await SendAsync($"POST /v1/audiences/{listId}/retire");
        await WaitForMembersAsync(Vendors);
        await SendAsync($"PUT {Paths[Tools[0]]}", new { isPaused = true });
        await SendAsync($"POST {Paths[Tools[0]]}/sync", null, 409);
        await SendAsync($"DELETE {Paths[Tools[0]]}?force=true");
        await SendAsync($"GET {Paths[Tools[0]]}", null, 404);
    }

    protected override Task ConfigureAsync(Backends backends, Dictionary<string, string?> settings)
    {
        settings["Profiling:Destinations:Timeout"] = "00:00:05";
        settings["Keys:Own"] = ServiceHost.GetKey("service");
        return base.ConfigureAsync(backends, settings);
    }

    private async Task<string[]> ReadMembersAsync(string list)
    {
        using var client = Service.CreateClient("admin");
        var lines = (await client.GetStringAsync($"{list}/export")).Split("\r\n")[1..^1];
        return Array.ConvertAll(lines, line => line.Split(',')[0]);
    }
}
