using Ecom.Api.Profiling;
using Ecom.Client;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Profiles;
using Ecom.Shops;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Audiences that build on other audiences, on birthdays and on the intervals between purchases.</summary>
public sealed class DerivedAudienceTests(Backends backends) : ProfilingFixture(backends)
{
    // It is 23:45 on New Year's Eve in India, and the next year is no leap year.
    private readonly SetClock _clock = new(new DateTimeOffset(2098, 12, 31, 18, 15, 0, TimeSpan.Zero));

    protected override TimeProvider Clock => _clock;

    private CustomerClient Api => new(Service.CreateClient("admin"));

    [Fact]
    public async Task References_follow_events_edits_and_renaming_and_never_select_a_control_group()
    {
        string[] everyone = [.. Enumerable.Range(10, 40).Select(number => $"c{number}")];
        await Task.WhenAll(everyone.Append("ann").Select(id => PublishAsync(Consenting(id))));
        await SettleAsync();
        var buyers = await SaveAsync("Buyers", "orders >= 1", controlShare: 0.5);
        var inside = await SaveAsync("Inside", "in_audience(\"Buyers\")");
        var outside = await SaveAsync("Outside", "not(in_audience(\"Inside\"))");
        var never = await SaveAsync("Never", $"orders >= 1 and not in_audience(\"{buyers}\")");
        await DrainAsync();

        await Task.WhenAll(everyone.Select(id => PublishAsync(Order($"o-{id}", id, _clock.Now))));
        await DrainAsync();
        var treated = await ReadMembersAsync(buyers);
        Assert.InRange(treated.Length, 1, 39);
        Assert.Equal(treated, await ReadMembersAsync(inside));
        Assert.Equal(["ann"], await ReadMembersAsync(outside));
        Assert.Equal(["ann"], await PreviewAsync("not in_audience(\"Inside\")"));
        Assert.DoesNotContain(Moves.OfType<CustomerEnteredAudience>(), move => move.AudienceId == never);

        await AssertRefusedAsync(EditAsync("in_audience(\"Outside\")"), 400, "→ \"Inside\" → \"Buyers\"");
        await AssertRefusedAsync(EditAsync("in_audience(\"Buyers\")"), 400, "itself");
        await AssertRefusedAsync(EditAsync("in_audience(\"Insid\")"), 400, "Did you mean");
        await AssertRefusedAsync(PreviewAsync("in_audience(\"Inside\") == false"), 400, "only with and, or and not");
        await AssertRefusedAsync(Api.RetireAudienceAsync(buyers), 409, "\"Inside\", \"Never\"");

        await EditAsync("orders >= 2", "12\" $1 fans");
        await DrainAsync();
        Assert.Equal("in_audience(\"12\\\" $1 fans\")", (await Api.GetAudienceAsync(inside)).Condition);
        Assert.Empty(await ReadMembersAsync(inside));
        Assert.Equal(41, (await ReadMembersAsync(outside)).Length);

        foreach (var name in new[] { "Third", "Fourth", "Fifth" })
        {
            outside = await SaveAsync(name, $"in_audience(\"{outside}\")");
        }

        await AssertRefusedAsync(SaveAsync("Sixth", "in_audience(\"Fifth\")"), 400, "at most 5");

        Task EditAsync(string condition, string name = "Buyers") =>
            Api.UpdateAudienceAsync(buyers, Request(name, condition, 0.5));
    }

    [Fact]
    public async Task Birthdays_and_replenishments_fall_due_at_the_shops_midnight()
    {
        var notes = (await Api.PreviewAudienceAsync("marketing", "days_until_birthday == 0")).Notes;
        Assert.Contains(notes, note => note.Contains("--store-birthdays", StringComparison.Ordinal));
        SetShop(storeBirthdays: true);
        await PublishAsync(Consenting("eve") with { Birthday = "12-31" });
        await PublishAsync(Consenting("guest") with { Birthday = "01-01" });
        await PublishAsync(Consenting("leap") with { Birthday = "02-29" });
        foreach (var days in new[] { 54, 34, 14 })
        {
            await PublishAsync(Order($"o{days}", "leap", _clock.Now.AddDays(-days), products: ["tea", $"p{days}"]));
        }

        await SettleAsync();
        await PublishAsync(Consenting("jan") with { MergedId = "guest" });
        await SaveAsync("Today", "days_until_birthday == 0 or days_until_replenishment(\"tea\") <= 0");
        var derived = await SaveAsync("Derived", "in_audience(\"Today\")");
        await DrainAsync();
        Assert.Equal(["eve"], await ReadMembersAsync(derived));
        Assert.Equal(["jan"], await PreviewAsync("days_until_birthday == 1"));
        Assert.Equal(["leap"], await PreviewAsync("days_until_birthday == 59 and days_until_replenishment == 1"));
        Assert.Empty(await PreviewAsync("days_until_replenishment(\"p14\") < 99 or days_until_next_order < 9"));

        _clock.Now += TimeSpan.FromMinutes(20);
        await DrainAsync();
        Assert.Equal(["jan", "leap"], await ReadMembersAsync(derived));
        Assert.Equal(["eve"], await PreviewAsync("days_until_birthday == 364"));

        SetShop(storeBirthdays: false);
        await PublishAsync(Order("again", "leap", _clock.Now, products: "tea"));
        await SettleAsync();
        Assert.Empty(await ReadMembersAsync(derived));
        Assert.Equal(0, await CountAsync("birthdays"));
    }

    private static async Task AssertRefusedAsync(Task request, int status, string reason)
    {
        var error = await Assert.ThrowsAsync<EcomRequestException>(() => request);
        Assert.Equal(status, error.Status);
        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
    }

    private static CustomerIdentified Consenting(string id) =>
        Identified(id, "FR", Now) with { Consents = [new Consent { Purpose = "marketing", Granted = true, At = Now }] };

    private void SetShop(bool storeBirthdays) => Service.Services.GetRequiredService<Shop>()
        .Update(new ShopOptions { TimeZone = "Asia/Kolkata", StoreBirthdays = storeBirthdays });

    private async Task<Guid> SaveAsync(string name, string condition, double controlShare = 0) =>
        (await Api.CreateAudienceAsync(Request(name, condition, controlShare))).Audience.AudienceId;

    private async Task<string[]> PreviewAsync(string condition) =>
        [.. (await Api.PreviewAudienceAsync("marketing", condition)).Sample.Select(one => one.CustomerId)];

    private async Task<string[]> ReadMembersAsync(Guid audience) =>
        await Api.GetAudienceMembersAsync(audience).Select(one => one.CustomerId).ToArrayAsync();

    private static AudienceRequest Request(string name, string condition, double controlShare) =>
        new() { Name = name, Purpose = "marketing", Condition = condition, ControlShare = controlShare };
}
