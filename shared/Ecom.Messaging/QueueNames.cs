using MassTransit;

namespace Ecom.Messaging;

/// <summary>Names a service's queues and consumers.</summary>
public static class QueueNames
{
    private const string Live = "-live";
    private const string History = "-history";

    /// <summary>Returns the queue for all that happens now, and for retries.</summary>
    public static string GetLive(string service) => service + Live;

    /// <summary>Returns the queue for the pages of imports and feeds.</summary>
    public static string GetHistory(string service) => service + History;

    /// <summary>Returns the queue in which failed messages wait to be parked.</summary>
    public static string GetErrors(string service) => $"{service}_error";

    /// <summary>Returns the service that consumes a live queue or a history queue.</summary>
    public static string GetService(string queue) => queue[..Math.Max(0, queue.LastIndexOf('-'))];

    /// <summary>
    /// Returns the name under which the inbox and the parked messages know a consumer: <c>fraud-order-placed</c>.
    /// </summary>
    /// <param name="service">The consuming service.</param>
    /// <param name="message">The message's type without its namespace.</param>
    public static string GetConsumer(string service, string message) =>
        $"{service}-{KebabCaseEndpointNameFormatter.Instance.SanitizeName(message)}";
}
