using System.Text.Json;
using Ecom.Api.Ingestion;

namespace Ecom.Client;

/// <summary>Exports, erases and reinstates customers and guests. This class is thread-safe.</summary>
/// <param name="http">A client with ingestion's address and an API key with the privacy scope.</param>
/// <exception cref="EcomRequestException">
/// Thrown by any method if the person is unknown (404), could be someone else (409), or a service is unavailable.
/// </exception>
public sealed class PrivacyClient(HttpClient http)
{
    private readonly JsonRequests _requests = new(http);

    /// <summary>Exports a person's data from every service.</summary>
    public Task<JsonElement> ExportAsync(PersonRequest person, CancellationToken cancellation = default) =>
        _requests.PostOnceAsync<JsonElement>("v1/privacy/exports", person, cancellation);

    /// <summary>Starts to erase a person in every service and destination. This cannot be undone.</summary>
    public Task<PrivacyRequest> EraseAsync(PersonRequest person, CancellationToken cancellation = default) =>
        _requests.PostOnceAsync<PrivacyRequest>("v1/privacy/erasures", person, cancellation);

    /// <summary>Lets an erased person start again. Send their events once the request is completed.</summary>
    public Task<PrivacyRequest> ReinstateAsync(PersonRequest person, CancellationToken cancellation = default) =>
        _requests.PostOnceAsync<PrivacyRequest>("v1/privacy/reinstatements", person, cancellation);

    /// <summary>Gets a request with its confirmations.</summary>
    public Task<PrivacyRequest> GetRequestAsync(Guid id, CancellationToken cancellation = default) =>
        _requests.SendAsync<PrivacyRequest>(HttpMethod.Get, $"v1/privacy/requests/{id}", null, cancellation);
}
