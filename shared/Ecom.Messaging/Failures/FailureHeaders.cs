using System.Globalization;
using System.Text;
using RabbitMQ.Client;

namespace Ecom.Messaging.Failures;

/// <summary>The headers that are added to a failed message.</summary>
internal static class FailureHeaders
{
    public const string Attempts = "ecom-attempts";
    public const string FirstFailedAt = "ecom-first-failed-at";
    public const string LastFailedAt = "ecom-last-failed-at";
    public const string FaultType = "ecom-fault-type";
    public const string FaultMessage = "ecom-fault-message";
    public const string FaultStack = "ecom-fault-stack";

    private const string FailurePrefix = "ecom-";

    // The broker's headers are removed, because with x-death it would treat the next pass through a delay queue as a
    // cycle and drop the message.
    private const string BrokerPrefix = "x-";

    /// <summary>Returns the message's original properties, including its id, for republishing.</summary>
    public static BasicProperties Original(IReadOnlyBasicProperties properties)
    {
        var copy = new BasicProperties(properties)
        {
            DeliveryMode = DeliveryModes.Persistent,
            Headers = Original(properties.Headers),
        };
        copy.ClearExpiration();
        copy.ClearUserId();
        return copy;
    }

    /// <summary>Returns the headers without failure headers and broker headers.</summary>
    public static Dictionary<string, object?> Original(IEnumerable<KeyValuePair<string, object?>>? headers) =>
        (headers ?? [])
            .Where(header => !header.Key.StartsWith(FailurePrefix, StringComparison.Ordinal)
                && !IsOfBroker(header.Key))
            .ToDictionary();

    /// <summary>Returns whether the broker has added a header.</summary>
    public static bool IsOfBroker(string header) => header.StartsWith(BrokerPrefix, StringComparison.Ordinal);

    /// <summary>Returns a header as text, or null if it is missing.</summary>
    public static string? Text(IReadOnlyBasicProperties properties, string name) =>
        properties.Headers?.TryGetValue(name, out var value) == true ? Text(value) : null;

    /// <summary>Converts a header value to text. Strings arrive as bytes.</summary>
    public static string? Text(object? value) => value switch
    {
        null => null,
        byte[] bytes => Encoding.UTF8.GetString(bytes),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture),
    };

    /// <summary>Returns how often the message has failed.</summary>
    public static int CountAttempts(IReadOnlyBasicProperties properties) =>
        int.TryParse(Text(properties, Attempts), NumberStyles.None, CultureInfo.InvariantCulture, out var attempts)
            ? attempts
            : 0;

    /// <summary>Returns a header as a time, or null if it is missing.</summary>
    public static DateTimeOffset? Time(IReadOnlyBasicProperties properties, string name) =>
        DateTimeOffset.TryParse(
            Text(properties, name), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : null;
}
