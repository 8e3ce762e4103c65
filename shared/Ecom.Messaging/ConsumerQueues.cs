namespace Ecom.Messaging;

/// <summary>The queues that this service consumes.</summary>
/// <param name="Names">The live queue and the history queue, or none if the service has no consumers.</param>
internal sealed record ConsumerQueues(IReadOnlyList<string> Names);
