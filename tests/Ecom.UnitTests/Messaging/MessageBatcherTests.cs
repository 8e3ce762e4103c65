using Ecom.Messaging;
using Ecom.Messaging.Pages;

namespace Ecom.UnitTests.Messaging;

public sealed class MessageBatcherTests
{
    private readonly List<int[]> _written = [];
    private readonly TaskCompletionSource _firstIsRunning = new();
    private readonly TaskCompletionSource _firstMayEnd = new();

    [Fact]
    public async Task Messages_that_arrive_during_a_write_form_the_next_batch()
    {
        var groups = new MessageBatcher<int>(64, WriteAsync);
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var others = new[] { 2, 3, 4 }.Select(message => groups.WriteAsync(message, default)).ToArray();
        Assert.All(others, other => Assert.False(other.IsCompleted));

        _firstMayEnd.SetResult();
        await Task.WhenAll([first, .. others]);

        Assert.Equal([[1], [2, 3, 4]], _written);
    }

    [Fact]
    public async Task A_second_writer_takes_only_enough_messages_and_leaves_the_rest_to_the_first()
    {
        var groups = new MessageBatcher<int>(3, WriteAsync, concurrency: 2) { ConcurrencyThreshold = 3 };
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;

        var others = new[] { 2, 3, 4, 5 }.Select(message => groups.WriteAsync(message, default)).ToArray();
        await Task.WhenAll(others[..3]);
        var last = groups.WriteAsync(6, default);
        _firstMayEnd.SetResult();
        await Task.WhenAll(first, last);

        Assert.Equal([[1], [2, 3, 4], [5, 6]], _written.OrderBy(batch => batch[0]));
    }

    [Fact]
    public async Task A_batch_never_exceeds_its_maximum_size()
    {
        var groups = new MessageBatcher<int>(2, WriteAsync);
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var others = new[] { 2, 3, 4 }.Select(message => groups.WriteAsync(message, default)).ToArray();

        _firstMayEnd.SetResult();
        await Task.WhenAll([first, .. others]);

        Assert.Equal([[1], [2, 3], [4]], _written);
    }

    [Fact]
    public async Task While_messages_keep_arriving_a_batch_collects_until_it_is_full()
    {
        var groups = new MessageBatcher<int>(3, WriteAsync, linger: TimeSpan.FromHours(1));
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var others = new[] { 2, 3, 4, 5 }.Select(message => groups.WriteAsync(message, default)).ToArray();

        // The first message was alone, so the second batch did not wait to fill. The third does.
        _firstMayEnd.SetResult();
        await Task.WhenAll([first, .. others[..3]]);
        Assert.False(others[3].IsCompleted);
        await Task.WhenAll(groups.WriteAsync(6, default), groups.WriteAsync(7, default), others[3]);

        Assert.Equal([[1], [2, 3, 4], [5, 6, 7]], _written);
    }

    [Fact]
    public async Task Enough_messages_end_the_wait_before_the_batch_is_full()
    {
        var groups = new MessageBatcher<int>(3, WriteAsync, linger: TimeSpan.FromHours(1)) { FlushThreshold = 2 };
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var others = new[] { 2, 3, 4, 5 }.Select(message => groups.WriteAsync(message, default)).ToArray();

        _firstMayEnd.SetResult();
        await Task.WhenAll([first, .. others[..3]]);
        await groups.WriteAsync(6, default).WaitAsync(TimeSpan.FromSeconds(30));

        Assert.Equal([[1], [2, 3, 4], [5, 6]], _written);
    }

    [Fact]
    public async Task History_does_not_wait_for_a_batch_to_fill()
    {
        var groups = new MessageBatcher<int>(3, WriteAsync, linger: TimeSpan.FromHours(1)) { AlwaysLingers = true };
        PageReader.HistoryPage.Value = Task.CompletedTask;
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var second = groups.WriteAsync(2, default);

        _firstMayEnd.SetResult();
        await Task.WhenAll(first, second).WaitAsync(TimeSpan.FromMinutes(2));
        await groups.WriteAsync(3, default).WaitAsync(TimeSpan.FromMinutes(2));

        Assert.Equal([[1], [2], [3]], _written);
    }

    [Fact]
    public async Task A_page_of_history_is_one_batch()
    {
        var (groups, page) = (new MessageBatcher<int>(3, WriteAsync), new TaskCompletionSource());
        PageReader.HistoryPage.Value = page.Task;
        _firstMayEnd.SetResult();
        var first = groups.WriteAsync(1, default);
        await Task.Yield();
        var second = groups.WriteAsync(2, default);

        page.SetResult();
        await Task.WhenAll(first, second);

        Assert.Equal([[1, 2]], _written);
    }

    [Fact]
    public async Task A_partial_batch_is_written_after_a_delay()
    {
        var groups = new MessageBatcher<int>(3, WriteAsync, linger: TimeSpan.FromMilliseconds(1));
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var others = new[] { 2, 3, 4, 5 }.Select(message => groups.WriteAsync(message, default)).ToArray();

        _firstMayEnd.SetResult();
        await Task.WhenAll([first, .. others]).WaitAsync(TimeSpan.FromMinutes(2));

        Assert.Equal([[1], [2, 3, 4], [5]], _written);
    }

    [Theory]
    [InlineData(new[] { 3, 5 }, new[] { 2, 3, 4, 5, 6 }, new[] { 3, 5 })]
    [InlineData(new[] { 3, 4 }, new[] { 2, 3, 4 }, new[] { 3, 4, 5, 6 })]
    public async Task After_two_timeouts_in_a_row_the_rest_of_a_batch_fails_untried(int[] hang, int[] alone, int[] fail)
    {
        var groups = new MessageBatcher<int>(64, async (group, token) =>
        {
            await WriteAsync(group, token);
            if (group.Intersect(hang).Any())
            {
                throw new TimeoutException();
            }
        });
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var others = Enumerable.Range(2, 5).ToDictionary(one => one, one => groups.WriteAsync(one, default));

        _firstMayEnd.SetResult();
        await Assert.ThrowsAsync<TimeoutException>(() => Task.WhenAll([first, .. others.Values]));

        Assert.Equal(alone, _written.Skip(2).Select(group => group.Single()));
        Assert.Equal(fail, others.Where(one => one.Value.IsFaulted).Select(one => one.Key));
    }

    [Fact]
    public async Task A_message_that_cannot_be_written_fails_alone()
    {
        var groups = new MessageBatcher<int>(64, WriteAsync);
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var good = groups.WriteAsync(2, default);
        var bad = groups.WriteAsync(-3, default);
        var alsoGood = groups.WriteAsync(4, default);

        _firstMayEnd.SetResult();
        await Task.WhenAll(first, good, alsoGood);

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => bad);
        Assert.Equal("-3", error.Message);
        Assert.Equal([[1], [2], [4]], _written);
    }

    [Fact]
    public async Task A_writer_that_throws_before_it_begins_fails_its_message_and_not_the_next()
    {
        var groups = new MessageBatcher<int>(64, (group, _) =>
            group[0] < 0 ? throw new InvalidOperationException() : Task.CompletedTask);

        await Assert.ThrowsAsync<InvalidOperationException>(() => groups.WriteAsync(-1, default));
        await groups.WriteAsync(2, default).WaitAsync(TimeSpan.FromMinutes(2));
    }

    [Fact]
    public async Task A_cancelled_caller_does_not_cancel_the_batch()
    {
        var groups = new MessageBatcher<int>(64, WriteAsync);
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        using var stopping = new CancellationTokenSource();
        var left = groups.WriteAsync(2, stopping.Token);
        var stayed = groups.WriteAsync(3, default);

        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => left);
        _firstMayEnd.SetResult();
        await Task.WhenAll(first, stayed);

        Assert.Equal([[1], [2, 3]], _written);
    }

    [Fact]
    public async Task Messages_of_one_key_keep_their_order_and_do_not_block_other_keys()
    {
        var groups = new MessageBatcher<int>(64, WriteAsync, message => [message % 10]);
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var others = new[] { 11, 2, 12, 22, 3, 21 }.Select(message => groups.WriteAsync(message, default)).ToArray();

        _firstMayEnd.SetResult();
        await Task.WhenAll([first, .. others]);

        Assert.Equal([[1], [11, 2, 3], [12, 21], [22]], _written);
    }

    [Fact]
    public async Task A_message_of_several_keys_waits_for_all_and_keeps_its_place()
    {
        IReadOnlyList<long> GetKeys(int message) => message == 12 ? [1, 2] : [message % 10];
        var groups = new MessageBatcher<int>(64, WriteAsync, GetKeys);
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var others = new[] { 2, 12, 22, 3 }.Select(message => groups.WriteAsync(message, default)).ToArray();

        _firstMayEnd.SetResult();
        await Task.WhenAll([first, .. others]);

        Assert.Equal([[1], [2, 3], [12], [22]], _written);
    }

    [Fact]
    public async Task Concurrent_batches_share_no_key()
    {
        var groups = new MessageBatcher<int>(64, WriteAsync, message => [message % 10], concurrency: 2);
        var first = groups.WriteAsync(1, default);
        await _firstIsRunning.Task;
        var waits = groups.WriteAsync(11, default);
        await groups.WriteAsync(2, default).WaitAsync(TimeSpan.FromMinutes(2));
        Assert.False(waits.IsCompleted);

        _firstMayEnd.SetResult();
        await Task.WhenAll(first, waits);

        Assert.Equal([[2], [1], [11]], _written);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Many_writers_of_few_keys_lose_no_message_and_never_overlap(int concurrency)
    {
        var (written, inside) = (0, new int[7]);
        var groups = new MessageBatcher<int>(
            8,
            async (group, _) =>
            {
                Assert.All(group, message => Assert.Equal(1, Interlocked.Increment(ref inside[message % 7])));
                await Task.Yield();
                Assert.All(group, message => Assert.Equal(0, Interlocked.Decrement(ref inside[message % 7])));
                Interlocked.Add(ref written, group.Count);
            },
            message => [message % 7],
            concurrency);

        await Parallel.ForEachAsync(
            Enumerable.Range(0, 5_000),
            new ParallelOptions { MaxDegreeOfParallelism = 32 },
            async (message, cancellation) => await groups.WriteAsync(message, cancellation));

        Assert.Equal(5_000, written);
    }

    [Fact]
    public async Task Many_concurrent_writers_lose_no_message()
    {
        var written = 0;
        var groups = new MessageBatcher<int>(8, async (group, _) =>
        {
            await Task.Yield();
            Interlocked.Add(ref written, group.Count);
        });

        await Parallel.ForEachAsync(
            Enumerable.Range(0, 5_000),
            new ParallelOptions { MaxDegreeOfParallelism = 32 },
            async (message, cancellation) => await groups.WriteAsync(message, cancellation));

        Assert.Equal(5_000, written);
    }

    private async Task WriteAsync(IReadOnlyList<int> group, CancellationToken cancellation)
    {
        if (group.Contains(1))
        {
            _firstIsRunning.SetResult();
            await _firstMayEnd.Task;
        }

        if (group.Any(message => message < 0))
        {
            throw new InvalidOperationException(string.Join(' ', group));
        }

        _written.Add([.. group]);
    }
}
