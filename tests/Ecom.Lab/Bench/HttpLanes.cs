namespace Ecom.Lab.Bench;

/// <summary>A pool of connections to one address that cycle through a fixed list of requests.</summary>
internal sealed class HttpLanes(HttpLane[] connections, byte[][] requests) : IDisposable
{
    private long _bytes;
    private long _responses;

    public int MeanBytes => (int)(Interlocked.Read(ref _bytes) / Math.Max(1, Interlocked.Read(ref _responses)));

    public static async Task<HttpLanes> OpenAsync(
        Uri address, int lanes, byte[][] requests, CancellationToken cancellation)
    {
        var connections = new HttpLane[lanes];
        for (var lane = 0; lane < lanes; lane++)
        {
            connections[lane] = await HttpLane.ConnectAsync(address, cancellation);
        }

        return new HttpLanes(connections, requests);
    }

    public Task<LoadRun> RunAsync(double perSecond, TimeSpan duration, CancellationToken cancellation) =>
        new OpenLoop(connections.Length).RunAsync(perSecond, duration, SendAsync, cancellation);

    public void Dispose() => Array.ForEach(connections, connection => connection.Dispose());

    private async Task SendAsync(int lane, long number, CancellationToken cancellation)
    {
        var read = await connections[lane].SendAsync(requests[number % requests.Length], cancellation);
        Interlocked.Add(ref _bytes, read);
        Interlocked.Increment(ref _responses);
    }
}
