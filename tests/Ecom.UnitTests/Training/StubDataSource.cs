using System.Net;
using Ecom.Training.Data;

namespace Ecom.UnitTests.Training;

/// <summary>A stub service that serves a feed from memory.</summary>
internal sealed class StubDataSource(HttpStatusCode status, params byte[] body) : HttpMessageHandler
{
    private (string Path, byte[] Body)? _other;

    public static DataSource With(byte[] body, DataFeed? feed = null) =>
        ToSource(new StubDataSource(HttpStatusCode.OK, body), feed);

    /// <summary>Serves a different body for one path.</summary>
    public static DataSource With(byte[] body, string path, byte[] other) =>
        ToSource(new StubDataSource(HttpStatusCode.OK, body) { _other = (path, other) }, DataFeed.Orders);

    public static DataSource With(HttpStatusCode status, DataFeed? feed = null) =>
        ToSource(new StubDataSource(status), feed);

    public static DataSource Unavailable(DataFeed? feed = null) => ToSource(new UnavailableHandler(), feed);

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken) =>
        Task.FromResult(new HttpResponseMessage(status)
        {
            Content = new ByteArrayContent(
                _other is { } other && request.RequestUri!.AbsolutePath.EndsWith(other.Path, StringComparison.Ordinal)
                    ? other.Body : body),
        });

    private static DataSource ToSource(HttpMessageHandler handler, DataFeed? feed) => new(
        new HttpClient(handler) { BaseAddress = new Uri("http://features.test/") }, feed ?? DataFeed.Interactions);

    private sealed class UnavailableHandler : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            throw new HttpRequestException("Connection refused");
    }
}
