using Ecom.Contracts.Payments;
using Ecom.ServiceDefaults.Messaging;

namespace Ecom.Fraud.Imports;

/// <summary>A message of an imported history, as it waits for its turn.</summary>
internal sealed record ImportedMessage
{
    /// <summary>Order of arrival; 0 before it is stored.</summary>
    public long Position { get; init; }

    /// <summary>Time of its earliest event that is not taken in yet, milliseconds since 1970.</summary>
    public long AtMs { get; init; }

    /// <summary>The id that it counts under.</summary>
    public required Guid MessageId { get; init; }

    /// <summary>The queue that it came from.</summary>
    public required string Queue { get; init; }

    /// <summary>Full name of the contract.</summary>
    public required string Type { get; init; }

    /// <summary>The message as UTF-8 JSON.</summary>
    public required byte[] Body { get; init; }

    /// <summary>The contract that <see cref="Type"/> names.</summary>
    public Type Contract => typeof(PaymentAttempted).Assembly.GetType(Type, throwOnError: true)!;

    /// <summary>The contract message.</summary>
    public object Read() => Outbox.Deserialize(Body, Contract);
}
