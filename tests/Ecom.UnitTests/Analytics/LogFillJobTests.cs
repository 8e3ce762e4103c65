using Ecom.Analytics.Replay;
using Npgsql;

namespace Ecom.UnitTests.Analytics;

public sealed class LogFillJobTests
{
    [Fact]
    public void A_page_is_retried_after_a_lost_connection_but_not_after_a_timeout()
    {
        Assert.True(LogFillJob.ShouldRetry(new NpgsqlException("Cannot read", new IOException())));
        Assert.False(LogFillJob.ShouldRetry(new NpgsqlException("Cannot read", new TimeoutException())));
    }
}
