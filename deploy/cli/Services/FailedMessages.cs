using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Services;

/// <summary>Selects failed messages. A null property matches all.</summary>
/// <param name="Service">Name of a service.</param>
/// <param name="Queue">Name of a consumer's queue.</param>
/// <param name="Type">The full or short name of a message type.</param>
internal sealed record FailedFilter(string? Service, string? Queue, string? Type);

/// <summary>Manages the failed messages of the running services through their <c>/v1/errors</c> routes.</summary>
internal sealed class FailedMessages(SystemClient client)
{
    // The console consumes nothing.
    private static readonly string[] _services =
        [.. ServiceDefinition.All.Select(service => service.Name).Where(name => name != "console")];

    /// <summary>Returns the names of the services that match a filter, in display order.</summary>
    /// <exception cref="SetupException">No such service.</exception>
    public static IReadOnlyList<string> GetServices(FailedFilter filter)
    {
        if (filter.Service is { } service)
        {
            return _services.Contains(service)
                ? [service]
                : throw new SetupException(
                    $"No service {service} consumes messages. Known: {string.Join(", ", _services)}.");
        }

        var owner = filter.Queue is { } queue
            ? _services.FirstOrDefault(name => queue.StartsWith($"{name}-", StringComparison.Ordinal))
            : null;
        return owner is null ? _services : [owner];
    }

    /// <summary>Returns the newest failed messages of a service and the counts of all matches.</summary>
    public async Task<JsonNode> ListAsync(
        string service, FailedFilter filter, string state, int limit, CancellationToken cancellation)
    {
        var path = $"/v1/errors?state={Uri.EscapeDataString(state)}&limit={limit}";
        path += filter.Queue is { } queue ? $"&queue={Uri.EscapeDataString(queue)}" : "";
        path += filter.Type is { } type ? $"&type={Uri.EscapeDataString(type)}" : "";
        return await client.GetAsync<JsonNode>(service, path, cancellation);
    }

    /// <summary>Returns the details of a message and its service; null if no service has it.</summary>
    public async Task<(string Service, JsonNode Detail)?> FindAsync(
        Guid id, FailedFilter filter, CancellationToken cancellation)
    {
        foreach (var service in GetServices(filter))
        {
            if (await client.GetAsync(service, $"/v1/errors/{id}", cancellation) is { } detail)
            {
                return (service, detail);
            }
        }

        return null;
    }

    /// <summary>Returns a message to its queue.</summary>
    public async Task ReplayAsync(string service, Guid id, CancellationToken cancellation) =>
        await client.PostAsync(service, $"/v1/errors/{id}/replay", null, cancellation);

    /// <summary>Returns the parked messages of a service to their queues.</summary>
    /// <returns>The number of messages replayed.</returns>
    public Task<long> ReplayAsync(string service, FailedFilter filter, CancellationToken cancellation) => RepeatAsync(
        service, filter, "/v1/errors/replay", new { queue = filter.Queue, type = filter.Type }, cancellation);

    /// <summary>Discards a parked message.</summary>
    public async Task DiscardAsync(string service, Guid id, string reason, CancellationToken cancellation) =>
        await client.PostAsync(service, $"/v1/errors/{id}/discard", new { reason }, cancellation);

    /// <summary>Discards the parked messages of a service.</summary>
    /// <returns>The number of messages discarded.</returns>
    public Task<long> DiscardAsync(
        string service, FailedFilter filter, string reason, CancellationToken cancellation) => RepeatAsync(
        service, filter, "/v1/errors/discard", new { queue = filter.Queue, type = filter.Type, reason }, cancellation);

    // Each request handles a limited number. Stop at the initial count, so that messages that fail again do not cause
    // an endless loop.
    private async Task<long> RepeatAsync(
        string service, FailedFilter filter, string path, object body, CancellationToken cancellation)
    {
        var page = await ListAsync(service, filter, "parked", limit: 1, cancellation);
        var all = page["counts"]!.AsArray().Sum(count => count!["messages"]!.GetValue<long>());
        var handled = 0L;
        for (var now = 1L; now > 0 && handled < all; handled += now)
        {
            now = (await client.PostAsync(service, path, body, cancellation))!["handled"]!.GetValue<long>();
        }

        return handled;
    }
}
