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
    private const int MaxAnswerBytes = 4_096;

    private readonly WebhookClient _client = new(options.Value.Webhooks, clock, hasSecretUrls: true);

    /// <returns>Null if the chat accepted the message.</returns>
    public async Task<DeliveryFailure?> SendAsync(string url, Message message)
    {
        var text = Escape($"{message.Subject}\n\n{message.GetBody(proxy.Value.PublicUrl)}");
        var body = JsonSerializer.Serialize(new { text, mrkdwn = false, unfurl_links = false, unfurl_media = false });
        using var request = new HttpRequestMessage(HttpMethod.Post, url);
        request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        var attempt = await _client.SendAsync(request, FindRefusalAsync, CancellationToken.None);
        var advice = attempt.Status is < 500 and not 429 ? " Check that its webhook still exists." : "";
        return attempt.IsDelivered ? null : attempt.Status switch
        {
            null => new("The chat does not answer, has no valid certificate, or has no public address."),
            < 300 => new(attempt.Error!),
            _ => new($"The chat answered with status {attempt.Status}.{advice}", RetryAfter: attempt.RetryAfter),
        };
    }

    public void Dispose() => _client.Dispose();

    // Feishu, DingTalk and WeCom refuse with status 200. Their words are left out, because they can repeat the URL.
    private static async Task<string?> FindRefusalAsync(HttpContent content, CancellationToken cancellation)
    {
        const string Advice = "Check that it accepts Slack's format.";
        var start = new byte[MaxAnswerBytes];
        await using var body = await content.ReadAsStreamAsync(cancellation);
        var length = await body.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, cancellation);
        try
        {
            var answer = JsonSerializer.Deserialize<Answer>(start.AsSpan(0, length), JsonSerializerOptions.Web);
            return (answer?.Code ?? answer?.ErrCode) is { } code and not (0 or 200)
                ? $"The chat refused the message with error {code}. {Advice}"
                : answer is { Ok: false } or { Success: false } ? $"The chat refused the message. {Advice}"
                : null;
        }
        catch (JsonException)
        {
            // Slack answers with the plain text "ok".
            return null;
        }
    }

    // Mattermost always reads mentions and Markdown links, so a space without width breaks them up.
    private static string Escape(string text) => new StringBuilder(text)
        .Replace("&", "&amp;").Replace("<", "&lt;").Replace(">", "&gt;")
        .Replace("@", "@\u200B").Replace("](", "]\u200B(")
        .ToString();

    private sealed record Answer(long? Code, long? ErrCode, bool? Ok, bool? Success);
}
