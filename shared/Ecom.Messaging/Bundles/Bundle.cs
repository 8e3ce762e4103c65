using System.Text.Json;

// The names of the bundle exchanges and envelope types contain this namespace, so it must not change.
namespace Ecom.ServiceDefaults.Messaging.Bundles;

/// <summary>
/// Carries messages of one type in a single delivery, which costs the broker and the consumer about as much as one
/// message.
/// </summary>
/// <typeparam name="T">A record from Ecom.Contracts. Each type has its own exchange for bundles.</typeparam>
/// <param name="Exchange">The exchange of the bundled messages, which is also their type name in an envelope.</param>
/// <param name="Items">The messages in publishing order.</param>
public sealed record Bundle<T>(string Exchange, IReadOnlyList<BundleItem> Items);

/// <summary>A message in a bundle.</summary>
/// <param name="MessageId">The id that the message has when it is sent individually.</param>
/// <param name="Message">The message as raw JSON, so that an unreadable message does not fail the others.</param>
public sealed record BundleItem(Guid MessageId, JsonElement Message);
