using System.Diagnostics;
using System.Text.Json;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Payments;
using Ecom.Messaging;

namespace Ecom.Fraud.Alerts;

/// <summary>An alert change in its two published forms: a bus message and an entry in the event log.</summary>
internal sealed record AlertNotification(OutboxMessage Message, NewEvent Event)
{
    public static AlertNotification From(FraudAlertRaised alert, string? traceParent) => new(
        new OutboxMessage(alert.AlertId, alert, traceParent),
        new NewEvent
        {
            EventId = alert.AlertId,
            AlertId = alert.AlertId,
            Kind = EventKinds.AlertRaised,
            Version = alert.Version,
            Body = JsonSerializer.Serialize(alert, JsonSerializerOptions.Web),
            MessageType = nameof(FraudAlertRaised),
            RoutingKey = $"alert.raised.{Alerts.Severity.Format(alert.Severity!.Value)}",
            TraceParent = traceParent,
            At = alert.RaisedAt,
        });

    public static AlertNotification From(FraudAlertUpdated update)
    {
        var traceParent = Activity.Current is { Recorded: true } current ? current.Id : null;
        var id = PaymentIds.AlertUpdate(update.AlertId, update.Version);
        return new AlertNotification(
            new OutboxMessage(id, update, traceParent),
            new NewEvent
            {
                EventId = id,
                AlertId = update.AlertId,
                Kind = update.Change == AlertChange.Escalated ? EventKinds.AlertEscalated : EventKinds.AlertUpdated,
                Version = update.Version,
                Body = JsonSerializer.Serialize(update, JsonSerializerOptions.Web),
                MessageType = nameof(FraudAlertUpdated),
                RoutingKey = $"alert.updated.{Alerts.Severity.Format(update.Severity!.Value)}",
                MadeBy = update.By,
                TraceParent = traceParent,
                At = update.UpdatedAt,
            });
    }
}
