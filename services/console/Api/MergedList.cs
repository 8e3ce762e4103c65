namespace Ecom.Console.Api;

/// <summary>Pages through the lists of several services as if they were one. Each list has its newest first.</summary>
internal sealed class MergedList<T>(IEnumerable<Resource> lists, Func<T, DateTimeOffset> getTime)
{
    private const int MaxRequestSize = 500;

    private readonly Source[] _sources = [.. lists.Select(list => new Source(list))];

    /// <summary>The number of items that have been read or skipped.</summary>
    public int Position { get; private set; }

    /// <summary>Why some lists are missing.</summary>
    public IEnumerable<ApiException> Errors => _sources.Select(source => source.Error).OfType<ApiException>();

    /// <summary>Reads a page that starts at or after <see cref="Position"/>.</summary>
    public async Task<ListPage<ServiceItem<T>>> ReadAsync(int offset, int limit, CancellationToken cancellation)
    {
        var items = new List<ServiceItem<T>>();
        var size = Math.Min(offset + limit - Position, MaxRequestSize);
        while (items.Count < limit)
        {
            await Task.WhenAll(_sources.Select(source => source.FillAsync(size, cancellation)));
            if (_sources.Where(one => one.Items.Count > 0).MaxBy(one => getTime(one.Items.Peek())) is not { } newest)
            {
                break;
            }

            var item = newest.Items.Dequeue();
            if (Position++ >= offset)
            {
                items.Add(new ServiceItem<T>(newest.Service, item));
            }
        }

        return new ListPage<ServiceItem<T>>(items, _sources.Sum(source => source.Total));
    }

    private sealed class Source(Resource list)
    {
        private int _offset;
        private bool _hasEnded;

        public string Service => list.Service;

        public Queue<T> Items { get; private set; } = [];

        public long Total { get; private set; }

        public ApiException? Error { get; private set; }

        public async Task FillAsync(int size, CancellationToken cancellation)
        {
            if (_hasEnded || Items.Count > 0)
            {
                return;
            }

            try
            {
                var page = await list.GetPageAsync<T>(_offset, size, cancellation: cancellation);
                (Items, Total, _hasEnded) = (new Queue<T>(page.Items), page.Total, page.Items.Count < size);
                _offset += size;
            }
            catch (ApiException error)
            {
                (Error, _hasEnded) = (error, true);
            }
        }
    }
}

/// <summary>An item and the service that it comes from.</summary>
public sealed record ServiceItem<T>(string Service, T Item);
