using System.Net;
using System.Text.Json;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>Turns a failed request into a message with the remedy that fits the installation, if it is known.</summary>
internal static class ServiceRequests
{
    /// <exception cref="SetupException">There is no response.</exception>
    public static async Task<HttpResponseMessage> SendAsync(
        HttpClient http, HttpRequestMessage request, Installation? installation, CancellationToken cancellation)
    {
        try
        {
            return await http.SendAsync(request, cancellation);
        }
        catch (Exception failure) when (SystemClient.IsNoResponse(failure, cancellation))
        {
            var hint = installation is null || HttpFailure.IsTls(failure) ? ""
                : ComposeContainer.IsCurrent ? " The service may be stopped or still starting. See docker compose ps."
                : installation.Local is null ? " Check ECOM_URL, and see ./ecom status."
                : " See ./ecom status and ./ecom logs, or start the system with ./ecom up.";
            throw new SetupException($"{request.RequestUri} {HttpFailure.Describe(failure)}{hint}", failure);
        }
    }

    /// <exception cref="SetupException">The response is an error, or is not the expected JSON.</exception>
    public static async Task<T> ReadAsync<T>(
        HttpResponseMessage response, Installation? installation, CancellationToken cancellation)
    {
        try
        {
            if (response.IsSuccessStatusCode && !HttpFailure.IsForeign(response)
                && await response.Content.ReadFromJsonAsync<T>(cancellation) is { } body)
            {
                return body;
            }
        }
        catch (JsonException)
        {
            // It is reported below.
        }

        throw new SetupException(
            $"{response.RequestMessage?.RequestUri} {await DescribeAsync(response, installation, cancellation)}");
    }

    /// <summary>Explains an unexpected response, as the rest of a sentence that names the URL.</summary>
    public static async Task<string> DescribeAsync(
        HttpResponseMessage response, Installation? installation, CancellationToken cancellation)
    {
        var hint = HttpFailure.IsForeign(response) ? "" : (response.StatusCode, installation) switch
        {
            (HttpStatusCode.Unauthorized, { Local: not null }) =>
                " The key has expired or was revoked. Run ./ecom up to get a new one.",
            (HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden, { Local: null }) =>
                " ECOM_KEY must be an active admin key of the installation at ECOM_URL.",
            (HttpStatusCode.NotFound, { Local: null }) =>
                " Check ECOM_URL, and that the command and the services have the same version.",
            _ => "",
        };
        var reason = (await HttpFailure.DescribeAsync(response, cancellation)).TrimEnd('.');
        return $"{reason}.{hint}";
    }
}
