using System.Text;
using Ecom.Contracts.Behaviour;
using Ecom.Ingestion.Envelopes;

namespace Ecom.UnitTests.Ingestion;

public sealed class BatchContextTests
{
    private const string Shared = """
        {"ip":"203.0.113.9","userAgent":"Googlebot/2.1","country":"FR","device":{"id":"d1"},"backfill":true}
        """;

    [Theory]
    [InlineData("""{"context":CONTEXT,"batch":[EVENT]}""")]
    [InlineData("""{"batch":[EVENT],"context":CONTEXT}""")]
    public void The_batch_context_applies_to_each_event_wherever_it_appears_in_the_body(string body)
    {
        var view = Read.Message<Interaction>(First(body, Shared, """{"event":"Cart Viewed","userId":"u"}"""));

        Assert.Equal(Read.Personal.Ip("203.0.113.9")!.Hash, view.Source.IpHash);
        Assert.Equal((true, "d1", "FR", true),
            (view.Source.IsBot, view.Source.DeviceId, view.Source.IpCountry, view.Backfill));
    }

    [Theory]
    [InlineData("""{"country":"DE","device":{"type":"ios"},"userAgent":null}""", "DE", "d1", true)]
    [InlineData("""{"device":{"id":"d2"},"userAgent":"Mozilla/5.0","backfill":false}""", "FR", "d2", false)]
    public void Values_of_an_event_override_the_batch_context(string own, string country, string device, bool isBot)
    {
        var read = First(
            """{"batch":[EVENT],"context":CONTEXT}""", Shared,
            $$"""{"event":"Cart Viewed","context":{{own}},"userId":"u"}""");

        var source = Read.Message<Interaction>(read).Source;
        Assert.Equal((country, device, isBot), (source.IpCountry, source.DeviceId, source.IsBot));
    }

    [Fact]
    public void A_rejected_event_keeps_the_batch_context_for_its_replay()
    {
        var rejected = First(
            """{"batch":[EVENT],"context":CONTEXT}""", Shared, """{"event":"Order Teleported","userId":"\ud800"}""");

        var repaired = rejected.Payload!.Replace("Order Teleported", "Cart Viewed", StringComparison.Ordinal)
            .Replace("***", "u", StringComparison.Ordinal);
        Assert.DoesNotContain("203.0.113.9", rejected.Payload, StringComparison.Ordinal);
        Assert.Equal(
            Read.Personal.Ip("203.0.113.9")!.Hash, Read.Message<Interaction>(Read.Json(repaired)).Source.IpHash);
    }

    [Theory]
    [InlineData("7", "not_an_object")]
    [InlineData("LARGE", "event_too_large")]
    [InlineData("DEEP", "event_too_deep")]
    public void An_unusable_batch_context_is_ignored_and_reported(string context, string reason)
    {
        context = context
            .Replace("LARGE", $$"""{"country":"FR","more":"{{new string('x', 8 * 1024)}}"}""", StringComparison.Ordinal)
            .Replace(
                "DEEP", $$"""{"more":{{new string('[', 15)}}{{new string(']', 15)}} }""", StringComparison.Ordinal);

        var read = First(
            """{"batch":[EVENT],"context":CONTEXT}""", context, """{"event":"Cart Viewed","userId":"u"}""");

        Assert.Null(Read.Message<Interaction>(read).Source.IpCountry);
        var leftOut = Assert.Single(read.Ignored);
        Assert.Equal(("$.context", reason), (leftOut.Path, leftOut.Reason));
    }

    private static ReadEvent First(string body, string context, string json)
    {
        var batch = BatchSlicer.Slice(Encoding.UTF8.GetBytes(body
            .Replace("CONTEXT", context, StringComparison.Ordinal).Replace("EVENT", json, StringComparison.Ordinal)));
        return Read.Json(
            Encoding.UTF8.GetString(batch.Events[0].Span),
            context: BatchContext.Read(batch.Context, Read.MaxDepth));
    }
}
