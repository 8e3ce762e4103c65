using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

[Collection(nameof(IngestionFixture))]
public sealed class UnsubscribeTests(IngestionFixture ingestion)
{
    [Theory]
    [InlineData("userId", "null", "marketing")]
    [InlineData("userId", """{"purpose":"SMS","source":"crm"}""", "sms crm")]
    [InlineData("userId", """{"purpose":["news"],"at":{"page":1},"source":true}""", "marketing")]
    [InlineData("userId", """{"purpose":" ","at":"the footer"}""", "marketing")]
    [InlineData("userId", """{"at":"9999-12-31T23:59:59Z"}""", "marketing")]
    [InlineData("userId", """{"purpose":"ann@example.org","source":"Reply from ann@example.org"}""", "marketing")]
    [InlineData("anonymousId", "{}", null)]
    public async Task Any_unsubscribe_stays_a_masked_custom_event(string field, string properties, string? withdrawn)
    {
        var id = Guid.NewGuid();

        var reply = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            $$"""{"type":"track","event":"Unsubscribed","{{field}}":"{{id}}","properties":{{properties}} }"""));

        Assert.Equal("accepted", reply.GetStatus(0));
        var logged = await ingestion.ColumnAsync($"select body from events where body like '%{id}%'");
        Assert.Single(logged, body => body.Contains("Unsubscribed", StringComparison.Ordinal));
        Assert.DoesNotContain(logged, body => body.Contains("ann@", StringComparison.Ordinal));
        Assert.Equal(withdrawn, await ingestion.ScalarAsync<string?>(
            $"select concat_ws(' ', purpose, source) from consents where customer_id = '{id}' and not granted"));
    }
}
