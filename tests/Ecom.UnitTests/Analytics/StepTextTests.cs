using Ecom.Analytics.Timeline;
using Ecom.Api.Analytics;

namespace Ecom.UnitTests.Analytics;

/// <summary>The sentences of an order's story.</summary>
public sealed class StepTextTests
{
    [Fact]
    public void A_list_without_a_recorded_version_claims_nothing_about_a_model()
    {
        var ranking = new RecommendationFacts { RecommendationId = "id", Placement = "category" };

        var step = new StepText("GBP", new Dictionary<string, string>()).Describe(ranking, DateTimeOffset.UnixEpoch);

        Assert.Empty(step.Details);
    }
}
