using Ecom.Api.Recommendation;

namespace Ecom.UnitTests.Recommendation;

public sealed class RolloutTrafficTests
{
    [Theory]
    [InlineData(0, 0, 1, "^No recommendations were requested .* The offline evaluation decides.$")]
    [InlineData(300, 0, 1, "^No clicks were reported .* The offline evaluation decides.$")]
    [InlineData(300, 1, 1, "^There may be enough .* rough estimate from 1 in less than a day.$")]
    [InlineData(300, 1, 24, "^There is too little .* in time. The offline evaluation decides.$")]
    [InlineData(300, 30, 24, "^There is enough .* about 210 are expected in time.$")]
    public void The_summary_claims_no_more_than_the_traffic_shows(int responses, int clicked, int hours, string pattern)
    {
        var traffic = new RolloutTraffic
        {
            Responses = responses,
            Clicked = clicked,
            ObservedHours = hours,
            ExpectedClicked = clicked * 168 / hours,
            RequiredClicked = 23,
        };

        Assert.Matches(pattern, traffic.Summary);
    }
}
