using System.Text;
using System.Text.Json.Nodes;

namespace Ecom.Lab.Bench.Faults;

/// <summary>Verifies that every alert was raised exactly once, in the service's list and in the team's queue.</summary>
/// <param name="trial">The system.</param>
/// <param name="findings">Collects the violations.</param>
internal sealed class AlertOracle(TrialSystem trial, Findings findings)
{
    private const int Page = 500;

    /// <param name="raising">Payments whose decisions raise an alert.</param>
    /// <param name="cancellation">Cancels the check.</param>
    public async Task CheckAsync(HashSet<string> raising, CancellationToken cancellation)
    {
        await CheckAlertsAsync(raising, cancellation);
        await CheckAlertQueueAsync(raising, cancellation);
    }

    private async Task CheckAlertsAsync(HashSet<string> raising, CancellationToken cancellation)
    {
        var payments = new HashSet<string>();
        for (long after = 0; ;)
        {
            var page = await trial.GetAsync("fraud", $"/v1/alerts?limit={Page}&cursor={after}", cancellation);
            var items = page["items"]!.AsArray();
            foreach (var alertId in items.Select(item => item!["raised"]!["alertId"]!.GetValue<Guid>()))
            {
                await CheckPaymentsAsync(alertId, raising, payments, cancellation);
            }

            if (items.Count < Page)
            {
                break;
            }

            after = page["next"]!.GetValue<long>();
        }

        var missing = raising.Count(payment => !payments.Contains(payment));
        findings.Add(Findings.AlertsLost, missing, () => $"{missing} decisions raised no alert");
    }

    private async Task CheckPaymentsAsync(
        Guid alertId, HashSet<string> raising, HashSet<string> seen, CancellationToken cancellation)
    {
        for (var after = ""; ;)
        {
            var path = $"/v1/alerts/{alertId}/payments?limit={Page}&cursor={Uri.EscapeDataString(after)}";
            var page = await trial.GetAsync("fraud", path, cancellation);
            var items = page["items"]!.AsArray();
            foreach (var payment in items.Select(item => item!["paymentId"]!.GetValue<string>()))
            {
                findings.Add(
                    Findings.AlertsDoubled, seen.Add(payment) ? 0 : 1, () => $"{payment} is in two alerts");
                findings.Add(
                    Findings.Off,
                    raising.Contains(payment) ? 0 : 1,
                    () => $"{payment} has an alert, but no decision that raises one");
            }

            if (items.Count < Page)
            {
                return;
            }

            after = page["next"]!.GetValue<string>();
        }
    }

    // The team's queue may contain an event twice, but only with the same id and an identical body.
    private async Task CheckAlertQueueAsync(HashSet<string> raising, CancellationToken cancellation)
    {
        var bodies = new Dictionary<string, (string? MessageId, string Body)>();
        foreach (var message in await BusTap.DrainAsync(trial.Broker, BusTap.Alerts, cancellation))
        {
            var body = Encoding.UTF8.GetString(message.Body.Span);
            var content = JsonNode.Parse(body)!;
            if (content["paymentId"]?.GetValue<string>() is not { } payment)
            {
                continue;
            }

            var known = bodies.TryAdd(payment, (message.MessageId, body)) ? default : bodies[payment];
            var isRaised = content["change"] is null;
            var differs = (isRaised && message.MessageId != content["alertId"]!.GetValue<string>())
                || (known.Body is not null && known != (message.MessageId, body));
            findings.Add(
                Findings.AlertsDoubled, differs ? 1 : 0, () => $"alerts on {payment} under different ids or bodies");
        }

        var missing = raising.Count(payment => !bodies.ContainsKey(payment));
        findings.Add(Findings.AlertsLost, missing, () => $"{missing} alerts are not in the team's queue");
    }
}
