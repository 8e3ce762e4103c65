using Ecom.Messaging;

namespace Ecom.UnitTests.Messaging;

public sealed class BatchLimitTests
{
    [Fact]
    public void Batches_shrink_to_one_message_after_timeouts_and_grow_back_only_while_they_are_quick()
    {
        var limit = new BatchLimit();
        int[] After(int times, Action step) =>
        [
            .. Enumerable.Range(0, times).Select(_ =>
            {
                step();
                return limit.Rows;
            }),
        ];

        Assert.Equal([64, 16, 4, 1, 1], After(5, () => limit.Shrink(limit.Rows)));
        Assert.Equal([1, 1], After(2, () => limit.Grow(BatchLimit.Timeout / 2)));
        Assert.Equal([2, 4, 8, 16, 32, 64, 128, 256, 256], After(9, () => limit.Grow(TimeSpan.Zero)));
    }
}
