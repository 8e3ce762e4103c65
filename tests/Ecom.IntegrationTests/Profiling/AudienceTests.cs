using System.Net;
using System.Text.Json;
using Ecom.Api.Profiling;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Profiles;
using Ecom.Profiling.Audiences;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class AudienceTests(Backends backends) : ProfilingFixture(backends)
{
    private readonly ShiftedClock _clock = new();

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task A_customer_inactive_for_60_days_enters_once_even_after_the_service_was_down()
    {
        var now = DateTimeOffset.UtcNow;
        await PublishAsync(Consenting("ann", now.AddDays(-70)));
        await PublishAsync(Order("o1", "ann", now.AddDays(-58)));
        await PublishAsync(Consenting("bob", now.AddDays(-70)));
        await PublishAsync(Order("o2", "bob", now.AddDays(-1)));
        await PublishAsync(Order("o3", "eve", now.AddDays(-58)));
        await SettleAsync();
        var audience = await SaveAsync("At risk", "days_inactive >= 60");
        await DrainAsync();
        Assert.Empty(Moves);

        await RestartServiceAsync(() => _clock.Advance(TimeSpan.FromDays(3)));
        await Eventually.BeTrueAsync(() => Task.FromResult(!Moves.IsEmpty));
        _clock.Advance(TimeSpan.FromHours(2));
        await DrainAsync();

        var entered = Assert.IsType<CustomerEnteredAudience>(Assert.Single(Moves));
        Assert.Equal(
            (audience, "At risk", "marketing", "ann", "time"),
            (entered.AudienceId, entered.Audience, entered.Purpose, entered.CustomerId, entered.Cause));
        await PublishAsync(Order("o4", "ann", _clock.GetUtcNow()));
        await DrainAsync();
        Assert.Equal(2, Moves.Count);
        Assert.Equal("behaviour", Assert.IsType<CustomerLeftAudience>(Moves.Last()).Cause);
    }

    [Fact]
    public async Task The_former_id_of_a_merged_customer_leaves_and_the_current_one_enters()
    {
        var now = DateTimeOffset.UtcNow;
        await PublishAsync(Consenting("guest", now));
        await SettleAsync();
        var audience = await SaveAsync("French", "country == \"FR\"");

        await PublishAsync(Identified("ann", null, now) with { MergedId = "guest" });

        await DrainAsync();
        Assert.Equal(2, Moves.Count);
        var left = Assert.Single(Moves.OfType<CustomerLeftAudience>());
        Assert.Equal(("guest", "merge"), (left.CustomerId, left.Cause));
        Assert.Equal(["ann"], await MembersAsync(audience));
    }

    [Fact]
    public async Task Only_consenting_customers_are_members_and_an_erasure_removes_them_silently()
    {
        var now = DateTimeOffset.UtcNow;
        await PublishAsync(Consenting("=cmd", now) with { City = "Brest, \"F\"" });
        await PublishAsync(Identified("bob", "FR", now));
        await SettleAsync();
        var audience = await SaveAsync("French", "country == \"FR\"");
        Assert.Equal(["=cmd"], await MembersAsync(audience));

        await PublishAsync(Consenting("bob", now));
        await DrainAsync();
        Assert.Equal("consent", Assert.IsType<CustomerEnteredAudience>(Moves.Single()).Cause);
        var client = Service.CreateClient("read");
        var file = await client.GetStringAsync($"/v1/audiences/{audience}/export");
        Assert.Contains("\r\n\"'=cmd\",", file, StringComparison.Ordinal);
        Assert.Contains(",\"Brest, \"\"F\"\"\",", file, StringComparison.Ordinal);
        var lines = await client.GetStringAsync($"/v1/audiences/{audience}/export?format=ndjson");
        Assert.Equal(2, lines.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);

        await PublishAsync(Consenting("bob", now.AddSeconds(1), granted: false));
        await DrainAsync();
        Assert.Equal(2, Moves.Count);
        Assert.Equal("consent", Assert.IsType<CustomerLeftAudience>(Moves.Last()).Cause);
        await PublishAsync(Erased("=cmd", now));
        await SettleAsync();
        Assert.Equal(0, await CountAsync("audience_members"));
        Assert.Equal(2, Moves.Count);
    }

    [Fact]
    public async Task A_preview_counts_before_saving_and_warns_about_likely_mistakes()
    {
        var now = DateTimeOffset.UtcNow;
        await PublishAsync(Consenting("ann", now));
        await PublishAsync(Order("o1", "ann", now, pounds: 20));
        await PublishAsync(Order("o2", "bob", now));
        await SettleAsync();
        var preview = await SendAsync("/preview", new { purpose = "Marketing", condition = "orders >= 1" });
        Assert.Equal(1, preview.GetProperty("size").GetInt32());
        Assert.Equal(1, preview.GetProperty("consenting").GetInt32());
        Assert.Equal(2_000, preview.GetProperty("sample")[0].GetProperty("spent").GetInt32());
        Assert.Contains("everyone", preview.GetProperty("notes")[0].GetString(), StringComparison.Ordinal);
        var nobody = await SendAsync("/preview", new { purpose = "post", condition = "orders >= 1" });
        Assert.Contains("marketing", nobody.GetProperty("notes")[0].GetString(), StringComparison.Ordinal);

        await AssertRejectedAsync("condition", "days_since_order", new { purpose = "x", condition = "ordres > 1" });
        await AssertRejectedAsync("condition", "never hold", new { purpose = "x", condition = "orders < 0" });
        await AssertRejectedAsync("purpose", "consented", new { condition = "orders > 1" });
        await SaveAsync("Buyers", "orders >= 1");
        using var again = await Service.CreateClient("admin").PostAsJsonAsync(
            "/v1/audiences", new { name = "Buyers", purpose = "marketing", condition = "orders >= 2" });
        Assert.Equal(HttpStatusCode.Conflict, again.StatusCode);
    }

    [Fact]
    public async Task Members_of_a_retired_audience_are_deleted_within_the_hour_and_others_stay()
    {
        await PublishAsync(Consenting("ann", DateTimeOffset.UtcNow));
        await SettleAsync();
        var (kept, retired) = (await SaveAsync("Kept", "orders == 0"), await SaveAsync("Old", "orders == 0"));
        await SendAsync($"/{retired}/retire", new { });
        Assert.Equal(2, await CountAsync("audience_members"));

        _clock.Advance(TimeSpan.FromHours(1));
        await CatchUpAsync();
        Assert.Equal(1, await CountAsync("audience_members"));
        Assert.Equal(["ann"], await MembersAsync(kept));
    }

    [Fact]
    public async Task An_edit_announces_its_moves_and_keeps_the_earlier_sizes()
    {
        var now = _clock.GetUtcNow();
        await PublishAsync(Consenting("ann", now) with { City = "Brest" });
        await PublishAsync(Consenting("bob", now) with { City = "Rennes" });
        await SettleAsync();
        var audience = await SaveAsync("French", "country == \"FR\"");
        await Service.Services.GetRequiredService<AudienceSizeStore>().RecordAsync(default);
        _clock.Advance(TimeSpan.FromDays(2));
        using var client = Service.CreateClient("admin");
        var edit = new { name = "Brest", purpose = "marketing", condition = "city == \"Brest\"" };

        using var rejected = await client.PutAsJsonAsync($"/v1/audiences/{audience}", edit with { purpose = "sms" });
        using var saved = await client.PutAsJsonAsync($"/v1/audiences/{audience}", edit);

        Assert.Equal((HttpStatusCode.Conflict, HttpStatusCode.OK), (rejected.StatusCode, saved.StatusCode));
        await DrainAsync();
        var left = Assert.IsType<CustomerLeftAudience>(Assert.Single(Moves));
        Assert.Equal(("bob", "edit"), (left.CustomerId, left.Cause));
        var sizes = await client.GetFromJsonAsync<DailySize[]>($"/v1/audiences/{audience}/sizes");
        Assert.Equal((2, 1), (sizes![0].Size, sizes[^1].Size));
    }

    private static CustomerIdentified Consenting(string customer, DateTimeOffset at, bool granted = true) =>
        Identified(customer, "FR", at) with
        {
            Consents = [new Consent { Purpose = "marketing", Granted = granted, At = at }],
        };

    private async Task AssertRejectedAsync(string field, string why, object request)
    {
        using var response = await Service.CreateClient("admin").PostAsJsonAsync("/v1/audiences/preview", request);
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var problem = await response.Content.ReadFromJsonAsync<JsonElement>();
        Assert.Contains(why, problem.GetProperty("errors").GetProperty(field).GetRawText(), StringComparison.Ordinal);
    }

    private async Task<JsonElement> SendAsync(string path, object request)
    {
        using var response = await Service.CreateClient("admin").PostAsJsonAsync($"/v1/audiences{path}", request);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return await response.Content.ReadFromJsonAsync<JsonElement>();
    }

    private async Task<Guid> SaveAsync(string name, string condition)
    {
        var saved = await SendAsync("", new { name, purpose = "marketing", condition });
        var id = saved.GetProperty("audience").GetProperty("audienceId").GetGuid();
        await SettleAsync();
        Assert.Equal(1, await CountAsync($"audiences where audience_id = '{id}' and filled_at is not null"));
        return id;
    }

    private async Task<string[]> MembersAsync(Guid audience)
    {
        var page = await Service.CreateClient("read").GetFromJsonAsync<JsonElement>(
            $"/v1/audiences/{audience}/members");
        return [.. page.GetProperty("items").EnumerateArray()
            .Select(member => member.GetProperty("customerId").GetString()!)];
    }
}
