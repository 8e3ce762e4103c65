using System.Text;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Ingestion.Events;
using Ecom.Messaging;

namespace Ecom.UnitTests.Ingestion;

public sealed class ManyEventsJsonTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_message_assembled_from_parts_equals_the_serialiser_output(int count)
    {
        var interactions = Enumerable.Range(0, count).Select(Interaction).ToArray();

        var together = ManyEventsJson.Write("interactions", interactions.Select(Outbox.Serialize));

        var expectedJson = Outbox.Serialize(new InteractionsRecorded { Interactions = interactions });
        Assert.Equal(Encoding.UTF8.GetString(expectedJson), Encoding.UTF8.GetString(together));
    }

    private static Interaction Interaction(int number) => new()
    {
        EventId = new Guid(number, 0, 0, new byte[8]),
        Kind = InteractionKind.ProductViewed,
        CustomerId = $"küñde \"{number}\"",
        ProductId = "85123A",
        Source = new Source(),
        OccurredAt = DateTimeOffset.UnixEpoch,
        ReceivedAt = DateTimeOffset.UnixEpoch,
        PartitionKey = $"{number}",
    };
}
