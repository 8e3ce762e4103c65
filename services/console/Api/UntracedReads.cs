using System.Diagnostics;
using OpenTelemetry;

namespace Ecom.Console.Api;

/// <summary>Keeps page views and polls from burying the shop's traces. Failed and slow ones leave a span.</summary>
internal sealed class UntracedReads : DelegatingHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var isRead = request.Method == HttpMethod.Get;
        using var untraced = isRead ? SuppressInstrumentationScope.Begin() : null;
        if (isRead)
        {
            // The service follows the sampling decision of its caller.
            var unsampled = $"00-{ActivityTraceId.CreateRandom()}-{ActivitySpanId.CreateRandom()}-00";
            request.Headers.Add("traceparent", unsampled);
        }

        return await base.SendAsync(request, cancellationToken);
    }
}
