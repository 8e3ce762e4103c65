using System.Globalization;
using System.Net;
using System.Security.Claims;
using Ecom.Console.Sessions;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops.Tables;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Components;

namespace Ecom.Console.Api;

/// <summary>
/// Calls the services for one browser tab, as its signed-in user. The values in a path are escaped, so
/// <c>Api.Fraud($"v1/cases/{id}")</c> is safe for any id.
/// </summary>
public sealed class ServiceApi
{
    private static readonly UriCreationOptions _exactPath = new()
    {
        DangerousDisablePathAndQueryCanonicalization = true,
    };

    private readonly IHttpClientFactory _clients;
    private readonly IConfiguration _configuration;
    private readonly Func<Task<ClaimsPrincipal>> _getUser;
    private readonly TokenIssuer _tokens;
    private readonly TimeProvider _clock;
    private DateTimeOffset _readAt;

    public ServiceApi(
        IHttpClientFactory clients,
        IConfiguration configuration,
        CurrentUser user,
        TokenIssuer tokens,
        NavigationManager navigation,
        TimeProvider clock)
        : this(clients, configuration, user.RequireAsync, tokens, clock)
    {
        // Sorting or filtering a table changes only the query, and leaves the rest of the page as old as it was.
        var path = navigation.Uri.Split('?')[0];
        navigation.LocationChanged += (_, change) =>
        {
            var next = change.Location.Split('?')[0];
            (_readAt, path) = (next == path ? _readAt : Now, next);
        };
    }

    /// <summary>Calls the services for a user who has no browser tab.</summary>
    internal ServiceApi(
        IHttpClientFactory clients,
        IConfiguration configuration,
        Func<Task<ClaimsPrincipal>> getUser,
        TokenIssuer tokens,
        TimeProvider clock)
    {
        (_clients, _configuration, _getUser, _tokens, _clock) = (clients, configuration, getUser, tokens, clock);
        _readAt = clock.GetUtcNow();
    }

    /// <summary>Raised when the data on the page may be out of date.</summary>
    public event Action? Changed;

    /// <summary>The names of all services.</summary>
    public static IReadOnlyList<string> Services { get; } =
    [
        "ingestion", "feature-store", "training", "recommendation", "forecasting", "profiling", "fraud", "analytics",
        "console",
    ];

    internal DateTimeOffset Now => _clock.GetUtcNow();

    public Resource Ingestion(FormattableString path) => At("ingestion", path);

    public Resource FeatureStore(FormattableString path) => At("feature-store", path);

    public Resource Training(FormattableString path) => At("training", path);

    public Resource Recommendation(FormattableString path) => At("recommendation", path);

    public Resource Forecasting(FormattableString path) => At("forecasting", path);

    public Resource Profiling(FormattableString path) => At("profiling", path);

    public Resource Fraud(FormattableString path) => At("fraud", path);

    public Resource Analytics(FormattableString path) => At("analytics", path);

    public Resource Console(FormattableString path) => At("console", path);

    public Resource At(string service, FormattableString path) => new(this, service, Links.Escape(path));

    /// <summary>Makes every panel and table of the page load its data again.</summary>
    public void Reload()
    {
        _readAt = _clock.GetUtcNow();
        Changed?.Invoke();
    }

    /// <summary>Sends a request and returns its successful response.</summary>
    public async Task<HttpResponseMessage> SendAsync(
        Resource resource,
        HttpMethod method,
        HttpContent? body,
        CancellationToken cancellation,
        HttpCompletionOption completion = HttpCompletionOption.ResponseContentRead)
    {
        try
        {
            using var request = await CreateRequestAsync(resource, method, cancellation);
            request.Content = body;
            var response = await _clients.CreateClient(nameof(ServiceApi)).SendAsync(request, completion, cancellation);
            if (response.IsSuccessStatusCode)
            {
                return response;
            }

            using (response)
            {
                throw await ApiException.FromAsync(response, resource.Service, cancellation);
            }
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            throw ApiException.Unavailable(resource.Service);
        }
    }

    internal async Task<HttpResponseMessage> ChangeAsync(Resource resource, HttpMethod method, HttpContent? body)
    {
        try
        {
            var response = await SendAsync(resource, method, body, CancellationToken.None);
            Reload();
            return response;
        }
        catch (ApiException error) when (error.Status is HttpStatusCode.PreconditionFailed or HttpStatusCode.Conflict)
        {
            // The user has now been told of the other change, so a second attempt overwrites it.
            Reload();
            throw;
        }
    }

    private async Task<HttpRequestMessage> CreateRequestAsync(
        Resource resource, HttpMethod method, CancellationToken cancellation)
    {
        var address = _configuration[$"Services:{resource.Service.Replace("-", "", StringComparison.Ordinal)}"]
            ?? throw ApiException.Unavailable(resource.Service);
        var token = await _tokens.CreateAsync(await _getUser(), resource.Service, cancellation);
        var request = new HttpRequestMessage(method, new Uri($"{address.TrimEnd('/')}/{resource.Path}", _exactPath));
        request.Headers.Add(ConsoleTokens.Header, token);
        request.Headers.Add(ReaderLocale.Header, Locale.Current.Name);
        if (resource.IsEdit ?? (method == HttpMethod.Put || method == HttpMethod.Patch))
        {
            var readAt = resource.ReadAt ?? _readAt;
            request.Headers.Add(AuditContext.ReadAtHeader, readAt.ToString("O", CultureInfo.InvariantCulture));
        }

        if (!string.IsNullOrWhiteSpace(resource.Reason))
        {
            request.Headers.Add(AuditContext.ReasonHeader, Uri.EscapeDataString(resource.Reason));
        }

        if (resource.IfMatch is { } version)
        {
            request.Headers.Add("If-Match", $"\"{version}\"");
        }

        return request;
    }
}
