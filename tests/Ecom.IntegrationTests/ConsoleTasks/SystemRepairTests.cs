using System.Net;
using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using RabbitMQ.Client;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An operator repairs rejected events and failed messages.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class SystemRepairTests(DemoShop shop)
{
    private const string Queue = "fraud-live";

    [Fact]
    public async Task A_rejected_event_is_corrected_and_mistakes_lose_nothing()
    {
        var (id, messageId) = await RejectAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Ops, "/system/rejected");
        await tab.CheckLayoutAsync("system-rejected");
        await tab.Row(messageId).GetByRole(AriaRole.Link).ClickAsync();
        var editor = tab.Page.Locator("textarea");
        var sent = await editor.InputValueAsync();
        Assert.Contains("<b>mug</b>", sent, StringComparison.Ordinal);

        await tab.Button("Replay").ClickAsync();
        await tab.SeeAsync("rejected again: Query missing (properties.query)");
        await tab.CheckLayoutAsync("system-rejected-event");
        await tab.FillAsync("Event", sent[..^1]);
        await tab.Button("Replay").ClickAsync();
        await tab.SeeAsync("This is not valid JSON");
        await Expect(editor).ToHaveValueAsync(sent[..^1]);
        await tab.FillAsync("Event", sent.Replace("keywords", "query", StringComparison.Ordinal));
        await tab.Button("Replay").ClickAsync();

        await tab.SeeAsync("was replayed on");
        await tab.SeeAsync(DemoShop.GetName(Roles.Ops), tab.Card("History"));
        var ops = shop.As(Roles.Ops);
        var open = await ops.GetAsync("ingestion", "/v1/rejected?state=open");
        Assert.DoesNotContain(messageId, open.ToJsonString(), StringComparison.Ordinal);
        using var tooLate = await ops.SendAsync(HttpMethod.Post, "ingestion", $"/v1/rejected/{id}/discard");
        Assert.Equal(HttpStatusCode.Conflict, tooLate.StatusCode);
        await tab.GoToAsync("/system/rejected/unknown");
        await tab.SeeAsync("No such rejected event");
    }

    [Fact]
    public async Task Events_with_one_reason_are_replayed_and_discarded_together()
    {
        var order = DemoShop.NewId("order");
        var early = await RejectAsync(shop, "Order Refunded", new { order_id = order });
        var stray = await RejectAsync(shop, "Order Refunded", new { order_id = DemoShop.NewId("order") });
        await SystemTraceTests.OrderAsync(shop, order);
        await using var tab = await shop.OpenAsync(Roles.Ops, $"/system/rejected/{(await RejectAsync(shop)).Id}");
        await tab.Button("Discard").ClickAsync();
        await tab.SeeAsync("You can still replay it");

        await tab.GoToAsync("/system/rejected");
        await tab.Button("Replay all", tab.Row("Order unknown")).ClickAsync();
        await tab.SubmitAsync();
        await Expect(tab.Row(early.MessageId)).ToHaveCountAsync(0);
        await Expect(tab.Row(stray.MessageId)).ToHaveCountAsync(1);
        await tab.Button("Discard all", tab.Row("Order unknown")).ClickAsync();
        await tab.SubmitAsync();
        await Expect(tab.Row("Order unknown")).ToHaveCountAsync(0);

        await tab.Page.GetByLabel("State").SelectOptionAsync("discarded");
        await Expect(tab.Row(stray.MessageId)).ToHaveCountAsync(1);
        await shop.As(Roles.Ops).AssertAuditedAsync(
            "ingestion", operation => operation.Path.StartsWith("/v1/rejected", StringComparison.Ordinal));
    }

    // The message is unreadable, so failing again shows that it reached its consumer.
    [Fact]
    public async Task Failed_messages_are_replayed_and_discarded()
    {
        var messageId = await PublishUnreadableAsync();
        var first = await WaitUntilFailedAsync(messageId);
        await using var tab = await shop.OpenAsync(Roles.Ops, "/system/messages");
        await tab.CheckLayoutAsync("system-messages");
        await tab.Button("Replay all", tab.Row(Queue)).ClickAsync();
        await tab.SeeToastAsync("Replayed");

        var second = await WaitUntilFailedAsync(messageId, first);
        await tab.GoToAsync($"/system/messages/fraud/{second}");
        await tab.SeeAsync("<b>Bad gateway</b>", tab.Card("Content"));
        await tab.CheckLayoutAsync("system-message");
        await tab.Button("Discard").ClickAsync();
        await tab.FillAsync("Reason", "Sent by mistake", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync($"Discarded by {DemoShop.GetName(Roles.Ops)}");
        await tab.Button("Replay").ClickAsync();

        await WaitUntilFailedAsync(messageId, second);
        await tab.GoToAsync($"/system/messages?queue={Queue}");
        await tab.Button("Discard all").ClickAsync();
        await tab.FillAsync("Reason", "Not an order", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("No failed messages");
        await shop.As(Roles.Ops).AssertAuditedAsync(
            "fraud", operation => operation.Path.StartsWith("/v1/errors", StringComparison.Ordinal));
    }

    internal static async Task<(string Id, string MessageId)> RejectAsync(
        DemoShop shop, string name = "Products Searched", object? properties = null)
    {
        var messageId = DemoShop.NewId("message");
        properties ??= new { keywords = "<b>mug</b>" };
        var sent = new { type = "track", @event = name, userId = SystemTraceTests.Customer, messageId, properties };
        var response = await shop.WithKey("storefront").PostAsync(
            "ingestion", "/v1/batch", new { batch = new[] { sent } });
        Assert.Equal(1, (int)response["rejected"]!);
        return ($"{response["results"]![0]!["eventId"]}", messageId);
    }

    private async Task<string> PublishUnreadableAsync()
    {
        var broker = new ConnectionFactory { Uri = new RabbitMqServer(shop.Instance, management: false).Address };
        await using var connection = await broker.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(new CreateChannelOptions(true, true));
        var properties = new BasicProperties { MessageId = $"{Guid.NewGuid()}" };
        await channel.BasicPublishAsync("", Queue, true, properties, Encoding.UTF8.GetBytes("<b>Bad gateway</b>"));
        return properties.MessageId;
    }

    private Task<string?> WaitUntilFailedAsync(string messageId, string? earlierId = null) => Eventually.ReadAsync(
        async () => (string?)(await shop.As(Roles.Ops).GetAsync("fraud", "/v1/errors"))["items"]!.AsArray()
            .FirstOrDefault(item => (string?)item!["messageId"] == messageId)?["id"],
        id => id is not null && id != earlierId);
}
