namespace Ecom.Hosting.Http;

/// <summary>Ends the body of a response with an <see cref="IOException"/> if nothing arrives for a minute.</summary>
/// <remarks>Other timeouts cover only the headers, or would also end a download that is merely long.</remarks>
public sealed class StallHandler(TimeProvider clock) : DelegatingHandler
{
    private static readonly TimeSpan _limit = TimeSpan.FromMinutes(1);

    /// <inheritdoc />
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await base.SendAsync(request, cancellationToken);
        var received = response.Content;
        response.Content = new StreamContent(new Body(await received.ReadAsStreamAsync(cancellationToken), clock));
        foreach (var (name, values) in received.Headers)
        {
            response.Content.Headers.TryAddWithoutValidation(name, values);
        }

        return response;
    }

    private sealed class Body(Stream received, TimeProvider clock) : Stream
    {
        public override bool CanRead => true;

        public override bool CanSeek => false;

        public override bool CanWrite => false;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            using var stalled = new CancellationTokenSource(_limit, clock);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(stalled.Token, cancellationToken);
            try
            {
                return await received.ReadAsync(buffer, either.Token);
            }
            catch (OperationCanceledException error) when (!cancellationToken.IsCancellationRequested)
            {
                throw new IOException("The download has stalled for a minute.", error);
            }
        }

        public override Task<int> ReadAsync(
            byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
            ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

        public override int Read(byte[] buffer, int offset, int count) => received.Read(buffer, offset, count);

        public override void Flush()
        {
        }

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                received.Dispose();
            }

            base.Dispose(disposing);
        }
    }
}
