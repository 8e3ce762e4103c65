using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Responses;

namespace Ecom.UnitTests.Recommendation;

public sealed class ResponseStoreTests
{
    [Fact]
    public void No_message_holds_more_responses_than_the_contract_allows_and_none_is_lost()
    {
        ServedResponse[] responses = [.. Enumerable.Range(0, 250).Select(Response)];

        var messages = ResponseStore.ToMessages(responses).ToArray();

        Assert.Equal([100, 100, 50], messages.Select(message => message.Answers.Count));
        Assert.Equal(
            responses.Select(response => response.Message), messages.SelectMany(message => message.Answers));
    }

    private static ServedResponse Response(int number) => new()
    {
        Id = new ResponseId
        {
            Placement = "home",
            ModelVersion = 0,
            Experiment = 0,
            Arm = 0,
            Unit = 0,
            ServedAt = DateTimeOffset.UnixEpoch,
        },
        AnonymousId = null,
        Degraded = false,
        Elapsed = TimeSpan.Zero,
        Message = new ServedRecommendation
        {
            RecommendationId = $"r{number}",
            Placement = "home",
            ProductIds = ["a"],
            Source = "popular",
            ServedAt = DateTimeOffset.UnixEpoch,
        },
    };
}
