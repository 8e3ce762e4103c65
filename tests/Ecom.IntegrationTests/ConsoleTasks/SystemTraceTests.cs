using System.Diagnostics;
using Ecom.Console.Otlp.Wire;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Google.Protobuf;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An operator finds and reads traces.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class SystemTraceTests(DemoShop shop)
{
    internal const string Customer = "traced-customer";

    [Fact]
    public async Task An_order_is_followed_through_the_services()
    {
        var order = DemoShop.NewId("order");
        var traceId = await OrderAsync(shop, order);
        await WaitForTracesAsync($"id={order}&service=ecom-feature-store", 1);
        await WaitForTracesAsync($"id={traceId}&service=ecom-ingestion", 1);
        await Eventually.ReadAsync(
            async () => $"{await shop.As(Roles.Ops).GetAsync("console", $"/v1/traces/{traceId}")}",
            trace => trace.Contains("POST /v1/track", StringComparison.Ordinal));
        await using var tab = await shop.OpenAsync(Roles.Ops, "/traces");
        await tab.CheckLayoutAsync("traces");

        await tab.GoToAsync($"/traces?orderId={order}");
        await Expect(tab.Page.GetByLabel("Id", new() { Exact = true })).ToHaveValueAsync(order);
        await tab.Page.Locator($"a[href$='{traceId}']").ClickAsync();
        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Ingestion INSERT outbox" }).ClickAsync();

        await tab.SeeAsync("insert into outbox");
        await tab.CheckLayoutAsync("trace");
        await tab.GoToAsync($"/traces/{ActivityTraceId.CreateRandom()}");
        await tab.SeeAsync("No such trace");
    }

    [Fact]
    public async Task Slow_and_failed_requests_are_found()
    {
        var payment = DemoShop.NewId("payment");
        await SendSpanAsync("quick checkout", payment, milliseconds: 5);
        await SendSpanAsync("<b>slow</b> checkout", payment, milliseconds: 3_000);
        await SendSpanAsync("failed checkout", payment, milliseconds: 20, hasFailed: true);
        await WaitForTracesAsync($"id={payment}", 3);
        await using var tab = await shop.OpenAsync(Roles.Ops, "/traces?failed=true");
        var names = tab.Page.Locator("tbody a");

        await tab.FillAsync("Id", payment);
        await Expect(tab.Page).ToHaveURLAsync($"{shop.Console}traces?failed=true&id={payment}");
        await Expect(names).ToHaveTextAsync(["failed checkout"]);
        await tab.Page.GetByLabel("Outcome").SelectOptionAsync("");
        await Expect(names).ToHaveCountAsync(3);
        await tab.FillAsync("Slower than", "-1");
        await tab.SeeAsync("Must be between 0 and one day");
        await tab.FillAsync("Slower than", "1000");
        await Expect(names).ToHaveTextAsync(["<b>slow</b> checkout"]);

        var dot = tab.Page.Locator(".chart path[d^='M1 0A1']");
        await Expect(dot).ToHaveCountAsync(1);
        await dot.HoverAsync();
        await tab.SeeAsync("<b>slow</b> checkout: 3.0 s");
        await dot.ClickAsync();
        await Expect(tab.Card("<b>slow</b> checkout")).ToBeVisibleAsync();
    }

    /// <summary>Places an order in a sampled trace, and returns the trace's id.</summary>
    internal static async Task<string> OrderAsync(DemoShop shop, string order)
    {
        var traceId = $"{ActivityTraceId.CreateRandom()}";
        var product = (await shop.As(Roles.Ops).GetAsync("ingestion", "/v1/products?limit=1"))[0]!["productId"];
        var properties = new { order_id = order, products = new[] { new { product_id = $"{product}", price = 5 } } };
        using var response = await shop.WithKey("storefront").SendAsync(
            HttpMethod.Post,
            "ingestion",
            "/v1/track",
            new { @event = "Order Completed", userId = Customer, properties },
            ("traceparent", $"00-{traceId}-{ActivitySpanId.CreateRandom()}-01"));
        response.EnsureSuccessStatusCode();
        return traceId;
    }

    private Task WaitForTracesAsync(string query, int count) => Eventually.BeTrueAsync(async () =>
        (await shop.As(Roles.Ops).GetAsync("console", $"/v1/traces?{query}"))["traces"]!.AsArray().Count >= count);

    private async Task SendSpanAsync(string name, string payment, ulong milliseconds, bool hasFailed = false)
    {
        var start = (ulong)TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() * 1_000_000;
        var id = Guid.NewGuid().ToByteArray();
        var span = new Span
        {
            TraceId = ByteString.CopyFrom(id),
            SpanId = ByteString.CopyFrom(id, 0, 8),
            Name = name,
            StartTimeUnixNano = start,
            EndTimeUnixNano = start + (milliseconds * 1_000_000),
            Status = new() { Code = hasFailed ? 2 : 0 },
            Attributes = { new KeyValue { Key = "ecom.payment.id", Value = new() { StringValue = payment } } },
        };
        var export = new ExportTraceServiceRequest
        {
            ResourceSpans = { new ResourceSpans { ScopeSpans = { new ScopeSpans { Spans = { span } } } } },
        };
        using var body = new ByteArrayContent(export.ToByteArray());
        body.Headers.ContentType = new("application/x-protobuf");
        await shop.WithKey("storefront").PostAsync("console", "/v1/traces", body);
    }
}
