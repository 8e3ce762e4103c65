using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Services;
using Ecom.Contracts.Fraud;
using Ecom.Hosting.OpenApi;
using Ecom.Messaging;

namespace Ecom.UnitTests.Contracts;

/// <summary>Generates the AsyncAPI document from the contracts, their comments and their golden files.</summary>
/// <remarks>Publishers and consumers come from the table in docs/reference/api.md.</remarks>
internal sealed class AsyncApiDocument
{
    // The parts that do not follow from the contracts.
    private const string Template = """
        {
          "asyncapi": "3.0.0",
          "info": { "title": "Ecom messages", "version": "1.0.0" },
          "defaultContentType": "application/vnd.masstransit+json",
          "servers": { "broker": { "host": "localhost:5672", "protocol": "amqp", "protocolVersion": "0.9.1" } },
          "channels": {},
          "operations": {},
          "components": {}
        }
        """;

    private static readonly JsonSerializerOptions _file =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly JsonNode _document = JsonNode.Parse(Template)!;
    private readonly MessageSchemas _schemas = new();

    public static string Generate()
    {
        var generator = new AsyncApiDocument();
        foreach (var message in Messages.All)
        {
            generator.AddMessage(message);
        }

        generator.AddAlerts();
        var document = generator._document;
        document["info"]!["description"] =
            "The messages on Ecom's RabbitMQ broker. To subscribe, bind a queue of your own to a message's exchange. "
            + "Messages can arrive more than once and in any order. Amounts of money are in minor units.";
        document["components"]!["schemas"] = generator._schemas.Schemas;
        return document.ToJsonString(_file) + "\n";
    }

    private void AddMessage(Type message)
    {
        var exchange = Envelopes.GetExchange(message);
        var example = Envelopes.Wrap(
            Guid.Parse("0195a8c2-7d10-7b3e-9f41-2c6d8e0a5b17"),
            exchange,
            JsonSerializer.SerializeToUtf8Bytes(ReadExample(message)),
            new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
        var envelope = new
        {
            type = "object",
            required = (string[])["messageId", "messageType", "message"],
            properties = new
            {
                messageId = new { type = "string", format = "uuid", description = "The same in every redelivery." },
                sentTime = new { type = "string", format = "date-time" },
                messageType = new { type = "array", items = new { @const = $"urn:message:{exchange}" } },
                message = _schemas.Add(message),
            },
        };
        AddChannel(message.Name, exchange, "fanout", new JsonObject
        {
            [message.Name] = Describe(message, envelope, JsonNode.Parse(example.Span)!),
        });

        var row = MarkdownTable.Section(Repository.Read("docs/reference/api.md"), "Messages")
            .Select(line => line.Split('|'))
            .Single(cells => cells.Length > 3 && cells[1].Trim() == $"`{Messages.GetName(message)}`");
        AddOperations(message.Name, "send", row[2]);
        AddOperations(message.Name, "receive", row[3]);
    }

    private void AddAlerts()
    {
        const string Channel = "FraudAlerts";
        var messages = new JsonObject();
        foreach (var message in new[] { typeof(FraudAlertRaised), typeof(FraudAlertUpdated) })
        {
            messages[message.Name] = Describe(message, _schemas.Add(message), ReadExample(message));
            messages[message.Name]!["contentType"] = "application/json";
        }

        AddChannel(Channel, "fraud.alerts", "topic", messages);
        _document["channels"]![Channel]!["description"] =
            "Alerts as plain JSON without an envelope. The routing key is `alert.raised.<severity>` or "
            + "`alert.updated.<severity>`, where the severity is low, medium, high or critical.";
        AddOperations(Channel, "send", "fraud");
    }

    private void AddChannel(string id, string exchange, string type, JsonObject messages) =>
        _document["channels"]![id] = JsonSerializer.SerializeToNode(new
        {
            address = exchange,
            messages,
            bindings = new
            {
                amqp = new { @is = "routingKey", exchange = new { name = exchange, type, durable = true } },
            },
        });

    private void AddOperations(string channel, string action, string services)
    {
        var known = ServiceDefinition.All.Select(service => service.Name);
        foreach (var service in services.Split([' ', ',', '`']).Intersect(known))
        {
            _document["operations"]![$"{service}.{action}{channel}"] = new JsonObject
            {
                ["action"] = action,
                ["summary"] = $"The {service} service {action}s {channel}.",
                ["channel"] = new JsonObject { ["$ref"] = $"#/channels/{channel}" },
            };
        }
    }

    private static JsonNode Describe(Type message, object payload, JsonNode example) =>
        JsonSerializer.SerializeToNode(new
        {
            name = message.FullName,
            description = XmlComments.GetDescription(message),
            payload,
            examples = new[] { new { payload = example } },
        })!;

    private static JsonNode ReadExample(Type message) =>
        JsonNode.Parse(Repository.Read($"tests/Ecom.UnitTests/Contracts/{Messages.GetName(message)}.json"))!;
}
