namespace Ecom.Messaging.Fills;

/// <summary>
/// Reads from ingestion what an earlier release did not store. It runs beside the service's other work, once a
/// migration has inserted its name into <c>pending_fills</c>.
/// </summary>
public interface IFill
{
    /// <summary>The name in <c>pending_fills</c>. Fills run in the order of their names.</summary>
    string Name { get; }

    /// <summary>Reads the pages after a cursor, which is null at first.</summary>
    IAsyncEnumerable<LogPage> ReadAsync(MessageLog log, string? cursor, CancellationToken cancellation);

    /// <summary>Stores the messages of a page. Storing them again must change nothing.</summary>
    Task FillAsync(object[] messages, CancellationToken cancellation);
}
