namespace Ecom.Cli.Services;

/// <summary>
/// The queues that must exist before a service publishes, because RabbitMQ also confirms messages that reach no queue.
/// A unit test compares them with the consumers in the code.
/// </summary>
internal static class Subscribers
{
    /// <param name="service">Name of the service that publishes.</param>
    /// <returns>The queue names; empty if the service has no required subscribers.</returns>
    public static IReadOnlyList<string> GetQueues(string service) =>
    [
        .. ServiceDefinition.All.Single(known => known.Name == service).ReadSettings()
            .Where(setting => setting.Key.StartsWith("Messaging__Subscribers__", StringComparison.Ordinal))
            .Select(setting => setting.Value),
    ];
}
