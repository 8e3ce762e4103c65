using Ecom.Features;

namespace Ecom.FeatureStore.Events;

/// <summary>The engine events of one bus message.</summary>
/// <param name="MessageId">The message id, which Redis uses to detect redeliveries.</param>
/// <param name="Events">Its events.</param>
internal sealed record RecordedMessage(Guid MessageId, IReadOnlyList<ShopEvent> Events);
