using Ecom.Analytics.Stats;
using Microsoft.AspNetCore.Http;

namespace Ecom.UnitTests.Analytics;

public sealed class GroupIndexTests
{
    [Fact]
    public void Only_values_with_rows_count_towards_the_limit()
    {
        var index = new GroupIndex(new StatsSelection(new Period(default, default), []) { By = Dimension.Group });
        int[] keys = [.. Enumerable.Range(0, 200_001).Select(number => index.GetCode(Dimension.Group, $"{number}"))];

        Assert.Equal(1, index.GetGroup(0, keys[^1]));
        Assert.Throws<BadHttpRequestException>(() => Array.ConvertAll(keys, key => index.GetGroup(0, key)));
    }
}
