namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// Messages that consumers took from the broker and keep in a table for later. Register it, and health shows them
/// among the queues: whoever waits until everything is processed waits for them too.
/// </summary>
/// <param name="Name">What health calls it.</param>
/// <param name="CountAsync">How many wait.</param>
public sealed record TableQueue(string Name, Func<CancellationToken, Task<long>> CountAsync);
