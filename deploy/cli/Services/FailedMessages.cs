using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Services;

/// <summary>Selects failed messages. A null property matches all.</summary>
/// <param name="Service">Name of a service.</param>
/// <param name="Queue">Name of a consumer's queue.</param>
/// <param name="Type">The full or short name of a message type.</param>
internal sealed record FailedFilter(string? Service, string? Queue, string? Type);

/// <summary>Manages the failed messages of the running services through their <c>/v1/errors</c> routes.</summary>
internal sealed class FailedMessages(SystemClient client, FailedFilter filter)
{
    // The console consumes nothing.
    private static readonly string[] _services =
        [.. ServiceDefinition.All.Select(service => service.Name).Where(name => name != "console")];

    /// <summary>Returns the names of the services that match the filter, in display order.</summary>
    /// <exception cref="SetupException">No such service.</exception>
    public IReadOnlyList<string> GetServices()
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
    public async Task<JsonNode> ListAsync(string service, string state, int limit, CancellationToken cancellation)
    {
        var path = $"/v1/errors?state={Uri.EscapeDataString(state)}&limit={limit}";
        path += filter.Queue is { } queue ? $"&queue={Uri.EscapeDataString(queue)}" : "";
        path += filter.Type is { } type ? $"&type={Uri.EscapeDataString(type)}" : "";
        return await client.GetAsync<JsonNode>(service, path, cancellation);
    }

    /// <summary>Returns the details of a message and its service.</summary>
    /// <exception cref="SetupException">No service has it.</exception>
    public async Task<(string Service, JsonNode Detail)> FindAsync(Guid id, CancellationToken cancellation)
    {
        foreach (var service in GetServices())
        {
            if (await client.GetAsync(service, $"/v1/errors/{id}", cancellation) is { } detail)
            {
                return (service, detail);
            }
        }

        throw new SetupException($"No service has a failed message {id}. ./ecom errors list shows them.");
    }

    /// <summary>Discards a message for a reason, or without one returns it to its queue.</summary>
    public Task HandleAsync(string service, Guid id, string? reason, CancellationToken cancellation) => reason is null
        ? client.PostAsync(service, $"/v1/errors/{id}/replay", null, cancellation)
        : client.PostAsync(service, $"/v1/errors/{id}/discard", new { reason }, cancellation);

    /// <summary>Discards the parked messages of a service for a reason, or without one replays them.</summary>
    /// <returns>The number of messages.</returns>
    public async Task<long> HandleAllAsync(string service, string? reason, CancellationToken cancellation)
    {
        var path = reason is null ? "/v1/errors/replay" : "/v1/errors/discard";
        object body = reason is null ? new { filter.Queue, filter.Type } : new { filter.Queue, filter.Type, reason };

        // Each request handles a limited number. Stop at the initial count, so that messages that fail again do not
        // cause an endless loop.
        var page = await ListAsync(service, "parked", limit: 1, cancellation);
        var all = page["counts"]!.AsArray().Sum(count => count!["messages"]!.GetValue<long>());
        var handled = 0L;
        for (var now = 1L; now > 0 && handled < all; handled += now)
        {
            now = (await client.PostAsync(service, path, body, cancellation))!["handled"]!.GetValue<long>();
        }

        return handled;
    }
}
