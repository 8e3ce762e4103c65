using System.Net;
using System.Text.Json;
using Ecom.Hosting.Keys;
using Ecom.Storage.Customers;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Privacy;

/// <summary>Calls the other services that store personal data.</summary>
internal sealed class PrivacyServices(IConfiguration configuration, IOptions<ApiKeyOptions> keys) : IDisposable
{
    public const string Own = "ingestion";
    public const string Fraud = "fraud";
    public const string Profiling = "profiling";

    // An id such as ".." must stay in the path.
    private static readonly UriCreationOptions _verbatim =
        new() { DangerousDisablePathAndQueryCanonicalization = true };

    // The URLs name people, so this client neither logs nor traces them.
    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        ActivityHeadersPropagator = null,
        AllowAutoRedirect = false,
        ConnectTimeout = TimeSpan.FromSeconds(5),
        PooledConnectionLifetime = TimeSpan.FromMinutes(2),
    })
    {
        Timeout = TimeSpan.FromSeconds(30),
    };

    public static IReadOnlyList<string> Others { get; } =
        ["feature-store", "recommendation", Profiling, Fraud, "analytics"];

    public static string GetPath(string id, string resource) =>
        $"/v1/customers/{Uri.EscapeDataString(id).Replace(".", "%2E", StringComparison.Ordinal)}/{resource}";

    public void Dispose() => _http.Dispose();

    /// <exception cref="HttpRequestException">Fraud does not answer.</exception>
    public async Task<IReadOnlyList<ScreenedOrder>> FindAsync(HeldOrderSearch search, CancellationToken cancellation)
    {
        var reply = await SendAsync<ScreenedOrder[]>(Fraud, HeldOrderSearch.Path, search, cancellation);
        return reply.Items is [var orders]
            ? orders
            : throw new HttpRequestException($"Fraud cannot be asked which orders to hold. {reply.Error}");
    }

    /// <summary>Gets several resources of a service, and leaves out those about which it stores nothing.</summary>
    public async Task<ServiceReply<T>> GetAsync<T>(
        string service, IEnumerable<string> paths, CancellationToken cancellation)
    {
        var items = new List<T>();
        foreach (var path in paths)
        {
            var reply = await SendAsync<T>(service, path, null, cancellation);
            if (reply.Error is not null)
            {
                return reply;
            }

            items.AddRange(reply.Items);
        }

        return new(service, items);
    }

    /// <summary>Sends a GET request, or a POST request if there is a body.</summary>
    public async Task<ServiceReply<T>> SendAsync<T>(
        string service, string path, object? body, CancellationToken cancellation)
    {
        var setting = $"Services:{string.Concat(service.Split('-').Select(Capitalize))}";
        if (configuration[setting] is not { Length: > 0 } address)
        {
            return Fail($"Ingestion lacks the setting {setting}.");
        }

        using var request = new HttpRequestMessage(
            body is null ? HttpMethod.Get : HttpMethod.Post, new Uri(address.TrimEnd('/') + path, _verbatim));
        request.Headers.Add("X-Api-Key", keys.Value.Own);
        request.Content = body is null ? null : JsonContent.Create(body);
        try
        {
            using var response = await _http.SendAsync(request, cancellation);
            return response.StatusCode switch
            {
                HttpStatusCode.OK => new(service, [(await response.Content.ReadFromJsonAsync<T>(cancellation))!]),
                HttpStatusCode.NoContent => new(service, []),

                // A missing route must not pass for a person without data.
                HttpStatusCode.NotFound when (await response.Content.ReadAsStringAsync(cancellation))
                    .Contains("No data is stored", StringComparison.Ordinal) => new(service, []),
                HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden =>
                    Fail("The service rejects ingestion's key, which needs the scopes service and privacy."),
                var status => Fail($"The service responds with the status {(int)status}."),
            };
        }
        catch (Exception error) when (
            error is HttpRequestException or JsonException or OperationCanceledException
            && !cancellation.IsCancellationRequested)
        {
            return Fail("The service cannot be reached.");
        }

        ServiceReply<T> Fail(string error) => new(service, [], error);

        static string Capitalize(string word) => char.ToUpperInvariant(word[0]) + word[1..];
    }
}

/// <summary>What a service has returned, or why it has not.</summary>
internal sealed record ServiceReply<T>(string Service, IReadOnlyList<T> Items, string? Error = null);
