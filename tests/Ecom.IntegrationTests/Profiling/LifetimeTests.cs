using System.Net;
using System.Text.Json;
using Ecom.Api.Profiling;
using Ecom.Client;
using Ecom.Contracts.Models;
using Ecom.Contracts.Orders;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling.Predictions;
using Ecom.Profiling.Refresh;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests the predictions of lifetime models, and the explanation when there are none.</summary>
public sealed class LifetimeTests(Backends backends) : ProfilingFixture(backends)
{
    private readonly ShiftedClock _clock = new();

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task Ten_customers_are_too_few_and_three_hundred_predict_who_has_churned()
    {
        using var client = Service.CreateClient("read");
        await Task.WhenAll(CreateOrders(from: 0, count: 10).Select(PublishAsync));
        await SettleAsync();
        _clock.Advance(TimeSpan.FromMinutes(2));
        await Eventually.BeTrueAsync(async () => (await ReadAsync("/v1/customers/c1/lifetime")).Text.Contains(
            "Too few customers: 10 ordered", StringComparison.Ordinal));

        await Task.WhenAll(CreateOrders(from: 10, count: 300).Select(PublishAsync));
        await SettleAsync();
        _clock.Advance(TimeSpan.FromMinutes(2));
        await Eventually.BeTrueAsync(async () =>
            (await ReadAsync("/v1/customers/c12/lifetime")).Status == HttpStatusCode.OK);

        // Customer 12 still orders every other week. Customer 13 stopped half a year ago.
        var (here, gone) = (await OutlookAsync("c12"), await OutlookAsync("c13"));
        Assert.True(here.Active > 0.7 && here.Active > 2 * gone.Active, $"{here} {gone}");
        Assert.True(here.ExpectedOrders > 3 * gone.ExpectedOrders && here.Value > 3 * gone.Value, $"{here} {gone}");

        // One order is enough to change the prediction, in the profile too.
        await PublishAsync(Order("back", "c13", _clock.GetUtcNow()));
        await Eventually.BeTrueAsync(async () =>
        {
            var profile = JsonElement.Parse((await ReadAsync("/v1/customers/c13/profile")).Text);
            return profile.GetProperty("predictions") is { ValueKind: JsonValueKind.Object } predicted
                && predicted.GetProperty("active").GetDouble() > 2 * gone.Active;
        });

        async Task<(HttpStatusCode Status, string Text)> ReadAsync(string path)
        {
            using var response = await client.GetAsync(path);
            return (response.StatusCode, await response.Content.ReadAsStringAsync());
        }

        Task<LifetimeResponse> OutlookAsync(string customer) => new CustomerClient(client).GetLifetimeAsync(customer);
    }

    [Fact]
    public async Task A_fit_of_the_oldest_imported_orders_is_replaced_when_the_import_ends()
    {
        var isOld = CreateOrders(from: 0, count: 260)
            .Where((_, at) => at % 3 == 0)
            .Select(order => order with { Backfill = true })
            .ToLookup(order => order.PlacedAt < _clock.GetUtcNow().AddDays(-180));
        await ImportAsync(isOld[true]);
        await EndImportAsync();

        var fittedAt = await ReadFitTimeAsync();
        await ImportAsync(isOld[false]);
        Assert.Equal(fittedAt, await ReadFitTimeAsync());
        await EndImportAsync();

        Assert.True(await ReadFitTimeAsync() > fittedAt);

        async Task ImportAsync(IEnumerable<OrderPlaced> orders)
        {
            await PublishAsync(HistoryMarks.Begin());
            await ConsumedAsync();
            await Task.WhenAll(orders.Select(PublishAsync));
            await ConsumedAsync();
            await JobCycle.RunAsync<ProfileJob>(Service);
        }

        async Task EndImportAsync()
        {
            await PublishAsync(new HistoryImported { EventId = Guid.NewGuid(), ImportedAt = Now, Kinds = [] });
            await ConsumedAsync();
            await PublishAsync(HistoryMarks.End());
            await SettleAsync();
        }

        async Task<DateTimeOffset> ReadFitTimeAsync() =>
            (await Service.Services.GetRequiredService<ScoredCustomerStore>().ReadLastAsync(default))!.ScoredAt;
    }

    // Customers with an odd number stop after a few orders, and the others continue.
    internal static IEnumerable<OrderPlaced> CreateOrders(int from, int count)
    {
        var (random, now) = (new Random(from), DateTimeOffset.UtcNow);
        return Enumerable.Range(from, count).SelectMany(customer =>
        {
            var until = customer % 2 == 0 ? 0 : customer == 13 ? 180 : random.Next(30, 350);
            var weeks = Enumerable.Range(0, 26).Select(at => until + (14 * at) + random.Next(0, 9));
            return weeks.Where(days => days < 364).Select(days =>
                Order($"o{customer}-{days}", $"c{customer}", now.AddDays(-days), random.Next(10, 40)));
        });
    }
}
