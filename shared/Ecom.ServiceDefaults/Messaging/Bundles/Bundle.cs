namespace Ecom.ServiceDefaults.Messaging.Bundles;

/// <summary>Messages of one type in one delivery, which costs the broker and a consumer about as much as one.</summary>
/// <typeparam name="T">A record of Ecom.Contracts.</typeparam>
/// <param name="Items">In the order in which they were published.</param>
public sealed record Bundle<T>(IReadOnlyList<BundleItem<T>> Items);

/// <summary>A message in a bundle.</summary>
/// <typeparam name="T">A record of Ecom.Contracts.</typeparam>
/// <param name="MessageId">The id that it has when it travels alone.</param>
/// <param name="Message">The message.</param>
public sealed record BundleItem<T>(Guid MessageId, T Message);
