using System.Net;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Xunit;
using static Ecom.IntegrationTests.ConsoleTasks.StockedProducts;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The forecasting operations behind the stock pages.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class StockApiTests(DemoShop shop)
{
    private readonly ShopApi _planner = shop.As(Roles.Planner, 3);

    [Fact]
    public async Task Every_change_by_a_planner_is_audited()
    {
        var products = await CreateAsync(shop);
        await ChangeOrdersAsync(products);
        var productId = products.Ids[1];
        var test = await _planner.PostAsync(Service, "/v1/price-tests", new { productId });
        await _planner.PostAsync(Service, $"/v1/price-tests/{test["id"]}/cancel");
        var sale = await _planner.PostAsync(Service, "/v1/markdowns", new { productId, clearBy = Today.AddDays(30) });
        await _planner.PostAsync(Service, $"/v1/markdowns/{sale["id"]}/cancel");
        await ChangePlansAsync(products);
        await _planner.PutAsync(Service, $"/v1/launches/{products.Ids[1]}", new { units = 10 });
        await _planner.DeleteAsync(Service, $"/v1/launches/{products.Ids[1]}");
        await _planner.PutAsync(Service, "/v1/forecast-bases", new { basis = "recent", productId });
        await _planner.DeleteAsync(Service, $"/v1/forecast-bases?productId={productId}");
        await _planner.AssertAuditedAsync(Service, operation => operation.Scopes.Contains(Scopes.Planning));
    }

    [Fact]
    public async Task Proposals_are_counted_and_only_one_of_two_concurrent_acceptances_succeeds()
    {
        const string Accept = "/v1/reorder-proposals/accept";
        var products = await CreateAsync(shop);
        using var page = await _planner.SendAsync(
            HttpMethod.Get, Service, $"/v1/reorder-proposals?state=open&limit=1&search={products.Supplier}");
        Assert.Equal(["3"], page.Headers.GetValues(Paging.TotalHeader));

        var all = (await products.ListProposalsAsync(_planner)).Select(proposalId => new { proposalId }).ToArray();
        Assert.Equal(HttpStatusCode.BadRequest, await AcceptAsync());
        Assert.Equal(HttpStatusCode.BadRequest, await AcceptAsync(all[0], null));
        Assert.Equal(HttpStatusCode.BadRequest, await AcceptAsync(all[0], all[0]));
        Assert.Equal(HttpStatusCode.BadRequest, await AcceptAsync(all[0], new { proposalId = Guid.NewGuid() }));
        Assert.Equal(HttpStatusCode.BadRequest, await AcceptAsync(all[0], new { all[1].proposalId, quantity = 0 }));

        var statuses = await Task.WhenAll(AcceptAsync(all[0], all[1]), AcceptAsync(all[2], all[1]));
        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.Conflict], statuses.Order());
        var orders = await _planner.GetAsync(Service, $"/v1/purchasing/orders?supplier={products.Supplier}");
        Assert.Equal(2, orders.AsArray().Sum(order => order!["lines"]!.AsArray().Count));

        async Task<HttpStatusCode> AcceptAsync(params object?[] proposals)
        {
            using var response = await _planner.SendAsync(HttpMethod.Post, Service, Accept, new { proposals });
            return response.StatusCode;
        }
    }

    private async Task ChangeOrdersAsync(StockedProducts products)
    {
        var ids = await products.ListProposalsAsync(_planner);
        var (number, productId) = (products.Supplier, products.Ids[1]);
        (string Path, object? Body)[] requests =
        [
            ("reorder-proposals/accept", new { proposals = new[] { new { proposalId = ids[0] } } }),
            ($"reorder-proposals/{ids[1]}/accept", new { quantity = 500 }),
            ($"reorder-proposals/{ids[1]}/received", new { quantity = 1 }),
            ($"reorder-proposals/{ids[2]}/dismiss", null),
            ("purchasing/orders", new { number, lines = new[] { new { productId, quantity = 9 } } }),
            ($"purchasing/orders/{number}/change", new { note = "Urgent" }),
            ($"purchasing/orders/{number}/received", new { lines = new[] { new { productId, receivedQuantity = 1 } } }),
            ($"purchasing/orders/{number}/cancel", null),
            ("forecast-runs", null),
        ];
        foreach (var (path, body) in requests)
        {
            await _planner.PostAsync(Service, $"/v1/{path}", body);
        }
    }

    private async Task ChangePlansAsync(StockedProducts products)
    {
        await _planner.PutAsync(Service, "/v1/price-rules", new { category = "Bags", minChance = 0.81 });
        await _planner.DeleteAsync(Service, "/v1/price-rules?category=Bags");
        var (id, product, day) = (products.Ids[0], products.GetPath(0), $"{Today.AddDays(200):O}");
        var correction = await _planner.PostAsync(
            Service, $"{product}/corrections", new { factor = 2, firstDay = day, lastDay = day, reason = "Fair" });
        foreach (var (kind, csv) in new[]
        {
            ("suppliers", $"supplier\n{id}"),
            ("supply", $"productId,packSize\n{id},2"),
            ("restocking", $"productId,restocked\n{id},no"),
            ("purchase-orders", $"number,productId,quantity\n{id},{id},2"),
            ("events", $"id,kind,firstDay\n{id},other,{day}"),
            ("prices", $"productId,firstDay,price\n{id},{day},2.50"),
            ("promotions", $"id,discount,firstDay,lastDay,products\n{id},10%,{day},{day},{id}"),
            ("corrections", $"productId,factor,firstDay,lastDay,reason\n{id},3,{day},{day},Fair"),
        })
        {
            await _planner.PutAsync(Service, $"/v1/{kind}", Sheet(csv));
        }

        foreach (var (path, body) in new (string, object)[]
        {
            ($"/v1/suppliers/{id}", new { packSize = 6 }),
            ($"/v1/events/{id}", new { kind = "closed", firstDay = day }),
            ($"/v1/promotions/{id}", new { discount = 0.2, firstDay = day, lastDay = day, products = new[] { id } }),
            ($"{product}/prices/{day}", new { price = 300 }),
            ($"{product}/method", new { method = "theta" }),
            ("/v1/growth", new { rate = 0.001 }),
        })
        {
            await _planner.PutAsync(Service, path, body);
            await _planner.DeleteAsync(Service, path);
        }

        await _planner.DeleteAsync(Service, $"/v1/corrections/{correction["correctionId"]}");
        await _planner.PutAsync(Service, $"{product}/supply", new { packSize = 3 });
        await _planner.PostAsync(Service, "/v1/restocking", new { ids = new[] { id }, restocked = true });
        var offer = new { productId = id, competitor = "Rival", price = 190, observedAt = DateTime.UtcNow };
        await _planner.PostAsync(Service, "/v1/market-prices", new[] { offer });
        var prices = new Dictionary<string, long> { [id] = 250 };
        await _planner.PostAsync(Service, "/v1/planned-prices", new { firstDay = day, prices });
    }
}
