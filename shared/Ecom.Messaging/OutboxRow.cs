namespace Ecom.Messaging;

/// <summary>A row of table <c>outbox</c>.</summary>
/// <param name="MessageId">Id of the message.</param>
/// <param name="MessageType">Its type and assembly.</param>
/// <param name="Body">UTF-8 JSON.</param>
/// <param name="TraceParent">Trace to publish it in, or null.</param>
internal sealed record OutboxRow(Guid MessageId, string MessageType, byte[] Body, string? TraceParent)
{
    /// <summary>The exchange of the type, and its name in MassTransit's envelope: <c>Namespace:Type</c>.</summary>
    public string Exchange { get; } = GetExchange(MessageType);

    /// <inheritdoc cref="OutboxMessage.IsBulk"/>
    public bool IsBulk { get; init; }

    private static string GetExchange(string messageType)
    {
        var name = messageType.AsSpan()[..messageType.IndexOf(',', StringComparison.Ordinal)];
        var dot = name.LastIndexOf('.');
        return $"{name[..dot]}:{name[(dot + 1)..]}";
    }
}
