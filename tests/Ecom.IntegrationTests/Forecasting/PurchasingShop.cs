using System.Text.Json.Nodes;
using Ecom.Client;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>A shop that keeps its books in pounds and also buys in yen. Each test adds a supplier of its own.</summary>
public sealed class PurchasingShop : IAsyncLifetime
{
    public static DateOnly Today { get; } = new(2026, 11, 21);

    public HttpClient Http => Running.Service.CreateClient("admin");

    public PlanningClient Planning => new(Http);

    internal RunningForecasting Running { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Running = await RunningForecasting.StartAsync(
            ("Shop:Rates:0:Currency", "JPY"),
            ("Shop:Rates:0:Rate", "0.0053"),
            ("Shop:Rates:1:Currency", "JPY"),
            ("Shop:Rates:1:Rate", "0.006"),
            ("Shop:Rates:1:From", "2027-01-01"));
    }

    public async Task DisposeAsync()
    {
        await Running.DisposeAsync();
    }

    /// <summary>Adds a supplier with a cup for ¥350 and a jug for £5.30, each with 5 in stock.</summary>
    public async Task<(string Cup, string Jug)> AddSupplierAsync(string id, int leadTimeDays = 30)
    {
        var (cup, jug) = ($"{id}-cup", $"{id}-jug");
        await Running.PublishAsync(Running.Product(cup, 5) with { Name = "=<b>Cup</b>" });
        await Running.PublishAsync(Running.Product(jug, 5));
        await UploadAsync(
            "suppliers",
            $"Supplier,Name,Address,Currency,Min order value,Lead time\n{id},{id} Ltd,Gifu,JPY,900000,{leadTimeDays}");
        await UploadAsync(
            "supply", $"SKU,Vendor,Vendor SKU,Supplier price,Unit cost\n{cup},{id},K-1,350,\n{jug},{id},,,5.30");
        await Running.ConsumedAsync();
        return (cup, jug);
    }

    public async Task<JsonNode> UploadAsync(string kind, string csv)
    {
        using var sheet = new StringContent(csv, null, "text/csv");
        using var response = await Http.PutAsync($"/v1/{kind}", sheet);
        return await ReadAsync(response, 200);
    }

    public async Task<JsonNode> PostAsync(string path, object body, int status = 200)
    {
        using var response = await Http.PostAsJsonAsync($"/v1/{path}", body);
        return await ReadAsync(response, status);
    }

    public async Task AssertStockAsync(string product, int stock) =>
        Assert.Equal(1, await Running.CountAsync($"products where product_id = '{product}' and stock = {stock}"));

    private static async Task<JsonNode> ReadAsync(HttpResponseMessage response, int status)
    {
        var text = await response.Content.ReadAsStringAsync();
        Assert.True((int)response.StatusCode == status, text);
        return JsonNode.Parse(text)!;
    }
}
