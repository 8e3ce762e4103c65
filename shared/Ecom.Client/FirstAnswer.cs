namespace Ecom.Client;

/// <summary>
/// Buffers each response within its attempt and tracks whether the process's first attempt has completed. Until then,
/// requests are slowed by JIT compilation.
/// </summary>
internal sealed class FirstAnswer
{
    private volatile bool _isOver;

    /// <summary>Returns the timeout that currently applies.</summary>
    /// <param name="usual">The normal timeout.</param>
    /// <param name="first">The timeout of the first request.</param>
    public TimeSpan Limit(TimeSpan usual, TimeSpan first) => _isOver || usual > first ? usual : first;

    public DelegatingHandler Watch() => new Watcher(this);

    private sealed class Watcher(FirstAnswer first) : DelegatingHandler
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
                first._isOver = true;
            }
        }
    }
}
