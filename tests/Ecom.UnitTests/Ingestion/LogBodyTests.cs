using System.Text;
using Ecom.Contracts.Behaviour;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;

namespace Ecom.UnitTests.Ingestion;

public sealed class LogBodyTests
{
    [Fact]
    public void Every_form_of_every_event_is_stored_without_nulls_and_read_as_it_was_published()
    {
        (string Kind, object Message)[] events =
        [
            .. from type in LogBody.MessageTypes.Values from one in ReadExamples(type) select (type.Name, one),
            .. ReadExamples(typeof(InteractionsRecorded)).SelectMany(all => ((InteractionsRecorded)all).Interactions)
                .Select(one => ($"{one.Kind}", (object)one)),
            .. ReadExamples(typeof(CustomEventsRecorded)).SelectMany(all => ((CustomEventsRecorded)all).Events)
                .Select(one => (nameof(CustomEvent), (object)one)),
        ];

        Assert.Contains(
            events, one => Outbox.Serialize(one.Message).Length > Outbox.SerializeWithoutNulls(one.Message).Length);
        foreach (var (kind, message) in events)
        {
            var published = Encoding.UTF8.GetString(Outbox.Serialize(message));
            var stored = Encoding.UTF8.GetString(Outbox.SerializeWithoutNulls(message));

            Assert.DoesNotContain(":null", stored, StringComparison.Ordinal);
            Assert.Equal(published, LogBody.ToPublished(kind, stored));
            Assert.Equal(published, LogBody.ToPublished(kind, published));
        }
    }

    private static IEnumerable<object> ReadExamples(Type type) => Directory
        .GetFiles(Path.Combine(Repository.Root, "tests/Ecom.UnitTests/Contracts"), $"*.{type.Name}.*json")
        .Select(file => Outbox.Deserialize(File.ReadAllBytes(file), type));
}
