using System.Runtime.Serialization;
using System.Text.Json;
using Ecom.Messaging;
using MassTransit;
using MassTransit.Serialization;

namespace Ecom.UnitTests.Messaging;

public sealed class EnvelopeReaderTests
{
    private const string Sent = """
        {
          "messageId": "019b42c6-8a0e-7c1f-9d9a-5f1e0c3b2a10",
          "conversationId": "019b42c6-8a0e-7c1f-9d9a-5f1e0c3b2a11",
          "headers": { "message": { "product": "coffee" }, "reason": "timeout" },
          "sourceAddress": "rabbitmq://localhost/ingestion",
          "messageType": ["urn:message:Ecom.UnitTests.Messaging:EnvelopeReaderTests+Sold"],
          "message": { "product": "thé }", "units": [2, 3] },
          "sentTime": "2026-01-02T03:04:05.678Z",
          "host": { "machineName": "shop", "processId": 7 }
        }
        """;

    [Theory]
    [InlineData("\"message\": { \"product\": \"th")]
    [InlineData("\"Message\": { \"product\": \"th")]
    [InlineData("/* by hand */ \"message\": { \"product\": \"th")]
    public void An_envelope_is_read_as_MassTransit_reads_it(string start)
    {
        var sent = Sent.Replace("\"message\": { \"product\": \"th", start, StringComparison.Ordinal);

        var (own, standard) = (Read(new EnvelopeReader(), sent), Read(SystemTextJsonMessageSerializer.Instance, sent));

        Assert.True(own.TryGetMessage<Sold>(out var sold));
        Assert.Equal(("thé }", 5), (sold!.Product, sold.Units.Sum()));
        Assert.True(own.TryGetMessage(typeof(Sold), out var untyped));
        Assert.Equal("thé }", Assert.IsType<Sold>(untyped).Product);
        Assert.False(own.TryGetMessage<Returned>(out _));
        Assert.Equal(
            (standard.MessageId, standard.ConversationId, standard.SourceAddress, standard.SentTime, "timeout", "shop"),
            (own.MessageId, own.ConversationId, own.SourceAddress, own.SentTime, own.Headers.Get<string>("reason"),
                own.Host.MachineName));
    }

    [Theory]
    [InlineData("")]
    [InlineData("no json")]
    [InlineData("[1]")]
    [InlineData("{}")]
    [InlineData("""{"message":null}""")]
    [InlineData("""{"message":{"product":""")]
    [InlineData("""{"message":{},"sentTime":"soon"}""")]
    [InlineData("""{"message":{}} and more""")]
    public void An_invalid_envelope_fails_as_it_does_in_MassTransit(string sent)
    {
        var expected = Assert.Throws<SerializationException>(
            () => Read(SystemTextJsonMessageSerializer.Instance, sent));

        var own = Assert.Throws<SerializationException>(() => Read(new EnvelopeReader(), sent));

        Assert.Equal(expected.InnerException?.Message, own.InnerException?.Message);
    }

    [Fact]
    public void A_message_that_does_not_fit_its_type_fails_only_when_it_is_read()
    {
        var read = Read(new EnvelopeReader(), Sent.Replace("[2, 3]", "true", StringComparison.Ordinal));

        Assert.NotNull(read.MessageId);
        Assert.Throws<JsonException>(() => read.TryGetMessage<Sold>(out _));
    }

    private static SerializerContext Read(IMessageDeserializer reader, string envelope) =>
        reader.Deserialize(new StringMessageBody(envelope), EmptyHeaders.Instance);

    public sealed record Sold(string Product, int[] Units);

    public sealed record Returned(string Product);
}
