namespace Ecom.Messaging;

/// <summary>The queues that this service consumes.</summary>
/// <param name="Names">The live queue and the history queue, or none if the service has no consumers.</param>
/// <param name="AreAwaited">Whether the service waits for them when it starts.</param>
internal sealed record ConsumerQueues(IReadOnlyList<string> Names, bool AreAwaited = true);
