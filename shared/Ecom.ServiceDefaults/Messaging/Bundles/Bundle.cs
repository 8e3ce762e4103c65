using System.Text.Json;

namespace Ecom.ServiceDefaults.Messaging.Bundles;

/// <summary>Messages of one type in one delivery, which costs the broker and a consumer about as much as one.</summary>
/// <typeparam name="T">A record of Ecom.Contracts; it gives the bundles an exchange of their own.</typeparam>
/// <param name="Exchange">That of the messages, which is also their type in an envelope.</param>
/// <param name="Items">In the order in which they were published.</param>
public sealed record Bundle<T>(string Exchange, IReadOnlyList<BundleItem> Items);

/// <summary>A message in a bundle.</summary>
/// <param name="MessageId">The id that it has when it travels alone.</param>
/// <param name="Message">The message, not read yet: one that cannot be read must fail alone.</param>
public sealed record BundleItem(Guid MessageId, JsonElement Message);
