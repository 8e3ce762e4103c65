using System.Globalization;
using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Training.Tasks;
using Polly;

namespace Ecom.Training.Data;

/// <summary>Reads a feed of another service, as a stream of JSON lines.</summary>
/// <param name="http">A client with that service's address and this service's API key.</param>
/// <param name="feed">The feed to read.</param>
/// <param name="inspection">Checks the rows, if they are for training.</param>
internal sealed class DataSource(HttpClient http, DataFeed feed, IDataInspection? inspection = null)
{
    private static readonly ResiliencePipeline _retry = new ResiliencePipelineBuilder().AddRetry(new()
    {
        ShouldHandle = new PredicateBuilder().Handle<HttpRequestException>(),
        Delay = TimeSpan.FromMilliseconds(250),
    }).Build();

    /// <summary>Returns a source for another feed of the same service.</summary>
    public DataSource WithFeed(DataFeed other) => new(http, other);

    /// <summary>Reads every line of the feed.</summary>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="TrainingException">
    /// The service is unavailable, rejects the request or sends an invalid row, or a data check fails.
    /// </exception>
    public IAsyncEnumerable<T> ReadAsync<T>(CancellationToken cancellation)
        where T : class => inspection?.InspectAsync(StreamAsync<T>(cancellation)) ?? StreamAsync<T>(cancellation);

    /// <summary>Counts the rows since a given time.</summary>
    /// <param name="from">The inclusive start time.</param>
    /// <param name="max">The count at which to stop.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="TrainingException">The service is unavailable or rejects the request.</exception>
    public async Task<int> CountAsync(DateTimeOffset from, int max, CancellationToken cancellation)
    {
        var first = Uri.EscapeDataString(from.ToString("O", CultureInfo.InvariantCulture));
        using var response = await OpenAsync($"{feed.Path}?{feed.From}={first}", cancellation);
        using var lines = new StreamReader(await response.Content.ReadAsStreamAsync(cancellation));
        var count = -feed.HeaderLines;
        while (count < max && await lines.ReadLineAsync(cancellation) is { } line)
        {
            count += line.Length > 0 ? 1 : 0;
        }

        return count;
    }

    private async IAsyncEnumerable<T> StreamAsync<T>([EnumeratorCancellation] CancellationToken cancellation)
        where T : class
    {
        using var response = await OpenAsync(feed.Path, cancellation);
        await using var stream = await response.Content.ReadAsStreamAsync(cancellation);
        var rows = JsonSerializer.DeserializeAsyncEnumerable<T>(
            stream, topLevelValues: true, JsonSerializerOptions.Web, cancellation);
        await using var row = rows.GetAsyncEnumerator(cancellation);
        for (long count = 0; await MoveAsync(row, count); count++)
        {
            yield return row.Current ?? throw new TrainingException(
                $"Row {count + 1} of {feed.Path} is empty. Check the {feed.ServiceTitle}.");
        }
    }

    private async Task<bool> MoveAsync<T>(IAsyncEnumerator<T> row, long count)
    {
        try
        {
            return await row.MoveNextAsync();
        }
        catch (JsonException error)
        {
            throw new TrainingException(
                $"Row {count + 1} of {feed.Path} cannot be read: {error.Message} Check the {feed.ServiceTitle}.",
                error);
        }
        catch (Exception error) when (error is HttpRequestException or IOException)
        {
            throw new TrainingException(
                $"The {feed.ServiceTitle} stopped after {count} rows of {feed.Path}: {error.Message} Start the run "
                + "again.",
                error);
        }
    }

    private async Task<HttpResponseMessage> OpenAsync(string path, CancellationToken cancellation)
    {
        try
        {
            return EnsureSuccess(await _retry.ExecuteAsync(
                async token => await http.GetAsync(path, HttpCompletionOption.ResponseHeadersRead, token),
                cancellation));
        }
        catch (HttpRequestException error)
        {
            throw new TrainingException(
                $"The {feed.ServiceTitle} cannot be reached at {http.BaseAddress}: {error.Message} "
                + "Check that it is running (./ecom status), then start the run again.",
                error);
        }
    }

    private HttpResponseMessage EnsureSuccess(HttpResponseMessage response)
    {
        if (response.IsSuccessStatusCode)
        {
            return response;
        }

        using (response)
        {
            throw new TrainingException(response.StatusCode switch
            {
                HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden =>
                    $"The {feed.ServiceTitle} refused this service's key for {feed.Path}: give Keys:Own the scope it "
                    + "needs.",
                var status => $"The {feed.ServiceTitle} returned {(int)status} for {feed.Path}. Check its log, then "
                    + "start the run again.",
            });
        }
    }
}
