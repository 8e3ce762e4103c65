using System.Text;
using System.Text.Json;
using Ecom.Hosting.Http;
using Ecom.Webhooks;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Notifications;

/// <summary>Posts a message to an incoming webhook in Slack's format.</summary>
internal sealed class ChatSender(IOptions<ConsoleOptions> options, IOptions<ProxyOptions> proxy, TimeProvider clock)
    : IDisposable
{
    private readonly HttpClient _client = CreateClient(options.Value.Webhooks);

    /// <returns>Null if the chat accepted the message.</returns>
    public async Task<DeliveryFailure?> SendAsync(string url, Message message)
    {
        var text = Escape($"{message.Subject}\n\n{message.GetBody(proxy.Value.PublicUrl)}");
        var body = JsonSerializer.Serialize(new { text, mrkdwn = false, unfurl_links = false, unfurl_media = false });
        using var request = new HttpRequestMessage(HttpMethod.Post, url);
        request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        try
        {
            using var response = await _client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            var status = (int)response.StatusCode;
            var advice = status is < 500 and not 429 ? " Check that its webhook still exists." : "";
            return response.IsSuccessStatusCode ? null : new(
                $"The chat answered with status {status}.{advice}",
                RetryAfter: RetrySchedule.GetRequestedDelay(response, clock.GetUtcNow()));
        }
        catch (Exception error) when (error is HttpRequestException or IOException or OperationCanceledException)
        {
            return new("The chat does not answer, has no valid certificate, or has no public address.");
        }
    }

    public void Dispose() => _client.Dispose();

    // Mattermost always reads mentions and Markdown links, so a space without width breaks them up.
    private static string Escape(string text) => new StringBuilder(text)
        .Replace("&", "&amp;").Replace("<", "&lt;").Replace(">", "&gt;")
        .Replace("@", "@\u200B").Replace("](", "]\u200B(")
        .ToString();

    private static HttpClient CreateClient(WebhookOptions network)
    {
        var handler = WebhookTarget.CreateHandler(network);

        // This turns off the request's span, which would record the secret URL.
        handler.ActivityHeadersPropagator = null;
        return new HttpClient(handler) { Timeout = TimeSpan.FromSeconds(15) };
    }
}
