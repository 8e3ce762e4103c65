using System.Diagnostics;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.UnitTests.Hosting;

namespace Ecom.UnitTests.Messaging;

[Collection(nameof(TracedService))]
public sealed class BatchSpanTests
{
    private static readonly ActivitySource _source = new("Ecom.Tests");

    [Fact]
    public async Task A_batch_is_written_in_its_first_recorded_trace_and_linked_with_the_others()
    {
        await using var app = await TracedService.StartAsync();
        using var exported = new ExportedSpans(app.Services);
        var (unsampled, first, bundle, last) = (Receive(false), Receive(true), Receive(true), Receive(true));

        var written = await WriteTogetherAsync(unsampled, first, bundle, bundle, first, last);

        Assert.Same(written, Assert.Single(exported.Find(first.TraceId)));
        Assert.Equal(("write group", first.SpanId), (written!.DisplayName, written.ParentSpanId));
        Assert.Equal([bundle.Context, last.Context], written.Links.Select(link => link.Context));
        Assert.All([bundle, last], other => Assert.Equal(written.Context, Assert.Single(other.Links).Context));
    }

    [Fact]
    public async Task A_batch_with_nothing_to_link_creates_no_span()
    {
        await using var app = await TracedService.StartAsync();
        var (unsampled, bundle) = (Receive(false), Receive(true));

        Assert.Same(bundle, await WriteTogetherAsync(unsampled, bundle, bundle));
        Assert.Null(await WriteTogetherAsync(unsampled, unsampled));
    }

    private static Activity Receive(bool sampled)
    {
        var parent = ExportedSpans.CreateParent(ActivityTraceId.CreateRandom(), sampled);
        ActivityContext.TryParse(parent, null, isRemote: true, out var sender);
        return _source.StartActivity("receive", ActivityKind.Consumer, sender)!;
    }

    // Returns the span in which the messages are written. They accumulate while an earlier message is being written.
    private static async Task<Activity?> WriteTogetherAsync(params Activity[] messages)
    {
        var (running, batched) = (new TaskCompletionSource(), new TaskCompletionSource());
        Activity? current = null;
        var groups = new MessageBatcher<int>(64, (_, _) =>
        {
            current = Activity.Current;
            running.TrySetResult();
            return batched.Task;
        });
        Activity.Current = null;
        List<Task> writing = [groups.WriteAsync(0, default)];
        await running.Task;
        foreach (var message in messages)
        {
            Activity.Current = message;
            writing.Add(groups.WriteAsync(1, default));
        }

        batched.SetResult();
        await Task.WhenAll(writing);
        return current;
    }
}
