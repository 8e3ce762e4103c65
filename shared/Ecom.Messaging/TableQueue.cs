namespace Ecom.Messaging;

/// <summary>
/// Describes messages that consumers have moved from the broker to a table for later processing. Once registered, they
/// appear among the queues in the health report, so that callers waiting for all work to finish also wait for them.
/// </summary>
/// <param name="Name">The name in the health report.</param>
/// <param name="CountAsync">Counts the waiting messages.</param>
public sealed record TableQueue(string Name, Func<CancellationToken, Task<long>> CountAsync);
