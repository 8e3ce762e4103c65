using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Services;

/// <summary>Asks a service for its status, which needs a key only on a public port.</summary>
internal static class ServiceProbe
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(15);

    public static async Task<ProcessStatus> ReadAsync(
        Installation installation, string service, CancellationToken cancellation)
    {
        var address = installation.GetAddress(service);
        var status = new ProcessStatus
        {
            Name = service,
            Kind = "service",
            Host = address.Host,
            Port = address.Port,
            Address = address.AbsoluteUri.TrimEnd('/'),
            Ready = false,
        };
        try
        {
            using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false });
            http.Timeout = _timeout;
            if (installation.HasGivenKey)
            {
                http.DefaultRequestHeaders.Add("X-Api-Key", installation.GetKey());
            }

            using var response = await http.GetAsync(new Uri(address, "health/ready?brief=true"), cancellation);
            var health = response.Content.Headers.ContentType?.MediaType == "application/json"
                ? JsonNode.Parse(await response.Content.ReadAsByteArrayAsync(cancellation)) as JsonObject
                : null;
            return health?["checks"] is not JsonArray
                ? Fail(await ServiceRequests.DescribeAsync(response, installation, cancellation))
                : (string?)health["service"] is { } other && other != service
                ? Fail($"is the address of {other}. Check the URL and the proxy's routes.")
                : AddNotes(status with { Ready = response.IsSuccessStatusCode, Responds = true }, health);
        }
        catch (Exception failure) when (SystemClient.IsNoResponse(failure, cancellation))
        {
            return Fail(HttpFailure.Describe(failure));
        }

        ProcessStatus Fail(string reason) => status with { Problem = $"{status.Address} {reason}" };
    }

    private static ProcessStatus AddNotes(ProcessStatus status, JsonNode health)
    {
        var notes = HealthNotes.From(health);
        var warning = status.Ready ? notes.Warning : null;
        var problems = health["checks"].Rows()
            .Where(check => (string?)check["status"] != "Healthy")
            .Select(check => (string?)check["description"] ?? $"The check {check["name"]} fails.")
            .Except([notes.Rebuild, notes.Jobs, warning]);
        return status with
        {
            Rebuild = notes.Rebuild,
            Failing = notes.Jobs,
            Warning = warning,
            Problem = string.Join(' ', problems) is { Length: > 0 } text ? text : null,
        };
    }
}
