namespace Ecom.Client;

/// <summary>
/// Buffers each response within its attempt and tracks whether the process's first attempt has completed. Until then,
/// requests are slowed by JIT compilation.
/// </summary>
internal sealed class FirstRequestTracker
{
    private volatile bool _completed;

    /// <summary>Returns the timeout that currently applies.</summary>
    /// <param name="usual">The normal timeout.</param>
    /// <param name="first">The timeout of the first request.</param>
    public TimeSpan GetTimeout(TimeSpan usual, TimeSpan first) => _completed || usual > first ? usual : first;

    public DelegatingHandler CreateHandler() => new Handler(this);

    private sealed class Handler(FirstRequestTracker first) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            try
            {
                var response = await base.SendAsync(request, cancellationToken);
                await response.Content.LoadIntoBufferAsync(cancellationToken);
                return response;
            }
            finally
            {
                first._completed = true;
            }
        }
    }
}
