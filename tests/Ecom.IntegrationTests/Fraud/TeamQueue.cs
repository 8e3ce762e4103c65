using System.Text.Json;
using Ecom.Fraud.Alerts;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>
/// Consumes and records the fraud team's queue. Nothing is requeued, because that would change the order and eventually
/// reach the delivery limit.
/// </summary>
internal sealed class TeamQueue : IDisposable
{
    private readonly List<QueuedEvent> _taken = [];
    private readonly SemaphoreSlim _taking = new(1, 1);

    /// <summary>Waits until a service that has just started has declared the queue.</summary>
    /// <remarks>
    /// The broker lists a quorum queue before it is running, and closes any connection that reads it then. The service
    /// binds the queue only once it is running.
    /// </remarks>
    public static Task UntilDeclaredAsync(Backends backends, ServiceHost host)
    {
        var broker = new Uri(host.Services.GetRequiredService<IConfiguration>().GetConnectionString("RabbitMq")!);
        return Eventually.BeTrueAsync(() => backends.IsBoundAsync(broker, AlertRelayJob.Exchange, AlertRelayJob.Queue));
    }

    /// <summary>Returns every message received so far, in order.</summary>
    /// <param name="host">Any running replica.</param>
    public async Task<IReadOnlyList<QueuedEvent>> ReadAsync(ServiceHost host)
    {
        await _taking.WaitAsync();
        try
        {
            await using var channel = await host.Services.GetRequiredService<Broker>().OpenChannelAsync(default);
            while (await channel.BasicGetAsync(AlertRelayJob.Queue, autoAck: false) is { } got)
            {
                _taken.Add(new QueuedEvent(
                    got.BasicProperties.MessageId,
                    got.BasicProperties.Type,
                    got.RoutingKey,
                    JsonSerializer.Deserialize<JsonElement>(got.Body.Span)));
                await channel.BasicAckAsync(got.DeliveryTag, multiple: false);
            }
        }
        finally
        {
            _taking.Release();
        }

        return [.. _taken];
    }

    public void Dispose() => _taking.Dispose();
}

/// <summary>A message of the fraud team's queue.</summary>
internal sealed record QueuedEvent(string? MessageId, string? Type, string RoutingKey, JsonElement Body)
{
    public string? PaymentId => Body.TryGetProperty("paymentId", out var id) ? id.GetString() : null;

    public Guid AlertId => Body.GetProperty("alertId").GetGuid();

    public int Version => Body.GetProperty("version").GetInt32();
}
