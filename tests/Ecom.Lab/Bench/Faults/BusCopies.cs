using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Ecom.Lab.Bench.Faults;

/// <summary>
/// Redelivers every bus message with its original id in a different order, such as A, B, A. Also sends poison messages.
/// </summary>
/// <param name="trial">The system.</param>
/// <param name="copies">Copies of each message.</param>
/// <param name="seed">The seed for shuffling.</param>
internal sealed class BusCopies(TrialSystem trial, int copies, int seed) : IAsyncDisposable
{
    private const double LateShare = 0.05;
    private const string OrderPlaced = "Ecom.Contracts.Orders:OrderPlaced";
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500);
    private readonly Random _random = new(seed);
    private readonly List<BusMessage> _late = [];
    private readonly HashSet<Guid> _messages = [];
    private readonly ConfirmedPublisher _publisher = new(trial);

    /// <summary>Bus messages that were sent again.</summary>
    public int Messages => _messages.Count;

    /// <summary>The number of poison messages sent. Each goes to every queue of placed orders.</summary>
    public int Poison { get; private set; }

    /// <summary>Reads the log from a cursor until a stop is requested, and then to its end.</summary>
    public async Task RedeliverAsync(string? cursor, Task stop, CancellationToken cancellation)
    {
        if (copies == 0)
        {
            return;
        }

        while (true)
        {
            var last = stop.IsCompleted;
            var path = $"/v1/log?limit=2000{(cursor is null ? "" : $"&cursor={Uri.EscapeDataString(cursor)}")}";
            var page = await trial.Client.TryGetAsync("ingestion", path, cancellation);
            cursor = page?["next"]?.GetValue<string>() ?? cursor;
            var found = page?["messages"]?.AsArray().Select(Read).ToArray() ?? [];
            _messages.UnionWith(found.Select(copy => copy.MessageId));
            await _publisher.PublishAsync(Shuffled(found), cancellation);
            if (last && page?["caughtUp"]?.GetValue<bool>() == true)
            {
                break;
            }

            if (found.Length == 0)
            {
                await Task.Delay(_pause, cancellation);
            }
        }

        // Redeliver some messages once more, long after the rest.
        await _publisher.PublishAsync(_late, cancellation);
    }

    /// <summary>Sends messages that can never be processed.</summary>
    public async Task PoisonAsync(CancellationToken cancellation)
    {
        string[] bodies =
        [
            "no JSON at all",
            $$"""
            {"messageId":"{{Guid.NewGuid()}}","messageType":["urn:message:{{OrderPlaced}}"],
            "message":{"orderId":"half a message"} }
            """,
        ];
        await _publisher.PublishAsync(
            [.. bodies.Select(body => new BusMessage(Guid.NewGuid(), OrderPlaced, Encoding.UTF8.GetBytes(body)))],
            cancellation);
        Poison += bodies.Length;
    }

    public ValueTask DisposeAsync() => _publisher.DisposeAsync();

    private List<BusMessage> Shuffled(BusMessage[] found)
    {
        var all = Enumerable.Range(0, copies).SelectMany(_ => found).ToArray();
        _random.Shuffle(all);
        _late.AddRange(found.Where(_ => _random.NextDouble() < LateShare));
        return [.. all];
    }

    private static BusMessage Read(JsonNode? message)
    {
        var type = message!["type"]!.GetValue<string>();
        var dot = type.LastIndexOf('.');
        var exchange = $"{type[..dot]}:{type[(dot + 1)..]}";
        var id = message["messageId"]!.GetValue<Guid>();
        var envelope = new JsonObject
        {
            ["messageId"] = id,
            ["messageType"] = new JsonArray($"urn:message:{exchange}"),
            ["message"] = message["body"]!.DeepClone(),
        };
        return new BusMessage(id, exchange, JsonSerializer.SerializeToUtf8Bytes(envelope));
    }
}
