using System.Text.Json;

namespace Ecom.Messaging.Pages;

/// <summary>Carries many messages in one delivery, which costs the broker about as much as one message.</summary>
/// <param name="Items">The messages in the order of the outbox. They can be of different types.</param>
public sealed record Page(IReadOnlyList<PageItem> Items)
{
    /// <summary>The maximum number of messages in a page.</summary>
    public const int MaxItems = 512;

    /// <summary>A page takes no further message once it has this size.</summary>
    public const int FullBytes = 1_000_000;
}

/// <summary>A message in a page.</summary>
/// <param name="MessageId">The id that the message has when it is sent alone.</param>
/// <param name="Exchange">The exchange of its type, which is also the type's name in an envelope.</param>
/// <param name="Message">The message as raw JSON, so that an unreadable message does not fail the others.</param>
public sealed record PageItem(Guid MessageId, string Exchange, JsonElement Message);
