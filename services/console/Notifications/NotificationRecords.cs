using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Ecom.Console.Notifications;

/// <summary>Where Ecom can send messages.</summary>
/// <param name="MailServer">The host and port of the SMTP server, or null if none is set.</param>
/// <param name="From">The sender of e-mail.</param>
/// <param name="PublicUrl">The console's address in links. Without it, no invitation or reset is mailed.</param>
/// <param name="Channels">The chat channels.</param>
/// <param name="Errors">Why the mail server or a channel did not take its last message of the last day.</param>
internal sealed record NotificationSetup(
    string? MailServer,
    string? From,
    string? PublicUrl,
    IReadOnlyList<ChatChannel> Channels,
    IReadOnlyList<string> Errors);

/// <summary>A chat's incoming webhook. Its URL cannot be read again.</summary>
public sealed record ChatChannel
{
    /// <summary>The channel's name in Ecom.</summary>
    public required string Name { get; init; }

    /// <summary>The host of its URL.</summary>
    public required string Host { get; init; }

    /// <summary>The topics that it gets.</summary>
    public required string[] Topics { get; init; }
}

/// <summary>The settings of a chat channel.</summary>
/// <param name="Topics">The topics, which are the same as for people.</param>
/// <param name="Url">The URL of a Slack-compatible incoming webhook. Leave it out to keep the current one.</param>
/// <example>{"topics": ["sales_drop"], "url": "https://chat.shop.example/hooks/secret"}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ChannelRequest([property: Required] string[]? Topics = null, string? Url = null);

/// <summary>What a person gets by e-mail.</summary>
/// <param name="Topics">The topics that the person gets.</param>
/// <param name="Allowed">The topics that their roles allow.</param>
/// <param name="HasMailServer">False if no SMTP server is set, so that nothing is sent.</param>
internal sealed record PersonTopics(string[] Topics, string[] Allowed, bool HasMailServer);

/// <summary>The topics that replace a person's current ones.</summary>
/// <param name="Topics">
/// Any of weekly_summary, sales_drop, urgent_cases, reorders, failing_connectors and failing_services.
/// </param>
/// <example>{"topics": ["weekly_summary", "reorders"]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record TopicsRequest([property: Required] string[]? Topics = null);

/// <summary>An e-mail or a chat message.</summary>
internal sealed record Notification
{
    /// <summary>A person's address or a channel's name.</summary>
    public required string Recipient { get; init; }

    /// <summary>A topic, password_link or test.</summary>
    public required string Kind { get; init; }

    /// <summary>The subject line.</summary>
    public required string Subject { get; init; }

    /// <summary>One of pending, sent, failed and withdrawn.</summary>
    public required string State { get; init; }

    /// <summary>Why the last attempt failed, or null.</summary>
    public string? Error { get; init; }

    /// <summary>When the message was written.</summary>
    public DateTimeOffset CreatedAt { get; init; }
}
