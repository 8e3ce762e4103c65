using Ecom.Api.Profiling;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Conditions;

namespace Ecom.UnitTests.Profiling;

/// <summary>Customers are re-evaluated over time only on the days when an audience's result can change.</summary>
public sealed class ActiveAudiencesTests
{
    [Theory]
    [InlineData("days_inactive >= 60", "days_inactive 60 61")]
    [InlineData("orders > 1 and not (days_since_order <= 30.5)", "days_since_order 31")]
    [InlineData("days_since_visit in (7, 14)", "days_since_visit 7 8 14 15")]
    [InlineData("coalesce(days_since_order, 90) > 30", "days_since_order 30 31 90 91")]
    [InlineData("days_since_visit < days_since_order", "days_since_order any, days_since_visit any")]
    [InlineData("days_since_order / 7 > 4", "days_since_order any")]
    [InlineData("orders > 60", "")]
    public void Only_days_on_which_the_result_may_change_count(string condition, string expected)
    {
        var followed = new ActiveAudiences([Audience(condition)], []);
        Assert.Equal(expected, string.Join(", ", followed.DayFields.Select(Text)));
    }

    [Fact]
    public void All_audiences_count_together()
    {
        string[] conditions = ["days_since_order > 30", "days_since_order > 60", "days_since_visit > 1"];
        var followed = new ActiveAudiences(Array.ConvertAll(conditions, Audience), []);
        Assert.Equal(
            ["days_since_order 30 31 60 61", "days_since_visit 1 2"], followed.DayFields.Select(Text));
    }

    [Fact]
    public void The_control_group_takes_its_share_of_the_customers()
    {
        var audience = Audience("orders > 0") with { AudienceId = Guid.Empty, ControlShare = 0.3 };
        Assert.InRange(Enumerable.Range(0, 200).Count(number => !audience.IsControl($"c{number}")), 120, 160);
    }

    private static string Text((CustomerField Field, int[]? Days) counted) =>
        $"{counted.Field.Name} {(counted.Days is null ? "any" : string.Join(' ', counted.Days))}";

    private static Audience Audience(string condition) => new()
    {
        AudienceId = Guid.NewGuid(),
        Name = condition,
        Purpose = "marketing",
        Condition = condition,
        CreatedBy = "test",
        CreatedAt = DateTimeOffset.UnixEpoch,
    };
}
