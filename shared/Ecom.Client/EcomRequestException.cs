using System.Text.Json;

namespace Ecom.Client;

/// <summary>The exception that is thrown when the platform rejects a request or all attempts fail.</summary>
public sealed class EcomRequestException : Exception
{
    internal EcomRequestException(int status, string title, string? detail, Exception? cause = null)
        : base(detail is null ? title : $"{title}: {detail}", cause) => Status = status;

    /// <summary>The HTTP status code; 0 if there was no response.</summary>
    public int Status { get; }

    /// <summary>The validation errors by parameter or JSON path; empty unless the status is 400.</summary>
    public IReadOnlyDictionary<string, string[]> Errors { get; private init; } = new Dictionary<string, string[]>();

    /// <summary>Whether a retry may succeed: there was no response, or the status is 408, 429 or 5xx.</summary>
    public bool IsTransient => Status is 0 or 408 or 429 or >= 500;

    /// <summary>Creates the exception from an error response.</summary>
    internal static async Task<EcomRequestException> FromResponseAsync(
        HttpResponseMessage response, CancellationToken cancellation)
    {
        var status = (int)response.StatusCode;
        var title = $"The platform returned {status}";
        if (response.Content.Headers.ContentType?.MediaType != "application/problem+json")
        {
            return new EcomRequestException(status, title, null);
        }

        var problem = await response.Content.ReadFromJsonAsync<Problem>(JsonSerializerOptions.Web, cancellation);
        var errors = problem?.Errors ?? [];
        var detail = errors.Count == 0
            ? problem?.Detail
            : string.Join(' ', errors.Select(error => $"{error.Key}: {string.Join(' ', error.Value)}"));
        return new EcomRequestException(status, problem?.Title ?? title, detail) { Errors = errors };
    }

    /// <summary>Returns the response's Retry-After delay, capped at a maximum; null if there is none.</summary>
    internal static TimeSpan? RetryAfter(HttpResponseMessage response, TimeProvider clock, TimeSpan max)
    {
        var wait = response.Headers.RetryAfter switch
        {
            { Delta: { } delta } => delta,
            { Date: { } date } => date - clock.GetUtcNow(),
            _ => (TimeSpan?)null,
        };
        return wait is { } delay ? TimeSpan.FromTicks(Math.Clamp(delay.Ticks, 0, max.Ticks)) : null;
    }

    private sealed record Problem(string? Title, string? Detail, Dictionary<string, string[]>? Errors);
}
