using Ecom.Api.Messaging;
using Ecom.Console.Api;

namespace Ecom.Console.FailedMessages;

/// <summary>The failed messages of several services, and the errors of the services that could not list them.</summary>
internal sealed record FailureList(ServiceItem<ErrorItem>[] Messages, FailedQueue[] Queues, ApiException[] Errors)
{
    public const int MaxPerService = 200;

    public long Total => Queues.Sum(queue => queue.Messages);

    public static async Task<FailureList> LoadAsync(IEnumerable<Resource> lists, CancellationToken cancellation)
    {
        var parts = await Task.WhenAll(lists.Select(list => LoadAsync(list, cancellation)));
        return new FailureList(
            [.. parts.SelectMany(part => part.Messages)],
            [.. parts.SelectMany(part => part.Queues).OrderByDescending(queue => queue.Messages)],
            [.. parts.SelectMany(part => part.Errors).DistinctBy(error => error.Message)]);
    }

    private static async Task<FailureList> LoadAsync(Resource list, CancellationToken cancellation)
    {
        try
        {
            var page = await list.With("limit", MaxPerService).GetAsync<ErrorPage>(cancellation);
            var queues = page.Counts.GroupBy(count => count.Queue, (queue, counts) => new FailedQueue(
                list.Service,
                queue,
                string.Join(", ", counts.Select(count => FailedMessage.Shorten(count.Fault))),
                counts.Sum(count => count.Messages)));
            return new([.. page.Items.Select(item => new ServiceItem<ErrorItem>(list.Service, item))], [.. queues], []);
        }
        catch (ApiException error)
        {
            return new([], [], [error]);
        }
    }
}
