using System.Text.Json.Nodes;
using Ecom.Cli.Verify;
using Npgsql;

namespace Ecom.Lab.Bench.Faults;

/// <summary>Compares the events that the system confirmed with the final state of its services.</summary>
internal sealed class Oracle(TrialSystem trial, TrialHistory history, Ledger ledger, TimeProvider clock)
{
    /// <summary>Compares the log with the confirmed events, and the services with the log.</summary>
    /// <param name="report">Called with each part.</param>
    /// <param name="cancellation">Cancels the check.</param>
    public async Task<Findings> CheckAsync(Action<string> report, CancellationToken cancellation)
    {
        report("oracle: the raw log");
        var findings = new Findings();
        findings.Add(Findings.Unanswered, ledger.Unanswered, () => $"{ledger.Unanswered} events got no response");
        findings.Add(Findings.Misjudged, ledger.Misjudged, () => $"{ledger.Misjudged} events had the wrong status");
        findings.Add(
            Findings.Doubled, ledger.Contradictions, () => $"{ledger.Contradictions} events have two ids");
        await CheckLogAsync(findings, cancellation);

        findings.Add(await new Verification(trial.Instance, clock).RunAsync(sample: null, report, cancellation));
        await CheckViewsAsync(findings, cancellation);

        var payments = ledger.Facts.Where(fact => fact.Kind == FactKind.Payment)
            .DistinctBy(fact => fact.Reference).ToDictionary(fact => fact.Reference!);
        report($"oracle: {payments.Count:N0} payments");
        findings.AddAll(await new FraudOracle(trial, history, payments).CheckAsync(cancellation));
        return findings;
    }

    // The verification covers the sales of analytics, but only its views depend on the inbox.
    private async Task CheckViewsAsync(Findings findings, CancellationToken cancellation)
    {
        const string Sql = """
            select (select coalesce(sum(views), 0) from analytics.daily_product_views)
                + (select coalesce(sum(added), 0) from analytics.new_product_views, unnest(views) as added)
                - count(*)
            from ingestion.events
            where kind = 'ProductViewed' and (body::json #>> '{source,isBot}')::boolean is not true
            """;

        await using var connection = await trial.OpenDatabaseAsync(cancellation);
        await using var command = new NpgsqlCommand(Sql, connection) { CommandTimeout = 0 };
        var surplus = (long)(await command.ExecuteScalarAsync(cancellation))!;
        findings.Add(Findings.Off, Math.Abs(surplus), () => $"analytics: views differ from the log by {surplus}");
    }

    private async Task CheckLogAsync(Findings findings, CancellationToken cancellation)
    {
        var confirmed = ledger.Confirmed;
        var seen = new HashSet<Guid>();
        var revenue = 0L;
        await trial.ReadLogAsync(history.Cursor, Count, cancellation);
        findings.Add(
            Findings.Lost,
            confirmed.Count(id => !seen.Contains(id)),
            () => $"{confirmed.First(id => !seen.Contains(id))} was accepted and is not in the log");
        var sent = ledger.Facts.Where(fact => fact.Kind == FactKind.Order)
            .DistinctBy(fact => fact.Reference)
            .Sum(fact => fact.Amount);
        findings.Add(
            Findings.Off, sent == revenue ? 0 : 1, () => $"orders of {sent} were sent, the log has {revenue}");

        void Count(JsonArray messages)
        {
            revenue += messages.Sum(GetRevenue);
            foreach (var eventId in messages.SelectMany(GetEventIds))
            {
                findings.Add(Findings.Doubled, seen.Add(eventId) ? 0 : 1, () => $"{eventId} is in the log twice");
                findings.Add(
                    Findings.Doubled,
                    confirmed.Contains(eventId) ? 0 : 1,
                    () => $"{eventId} is in the log, and was never accepted");
            }
        }
    }

    private static long GetRevenue(JsonNode? message) =>
        message!["type"]!.GetValue<string>().EndsWith(".OrderPlaced", StringComparison.Ordinal)
            ? message["body"]!["total"]!["baseAmount"]!.GetValue<long>()
            : 0;

    private static IEnumerable<Guid> GetEventIds(JsonNode? message)
    {
        var body = message!["body"]!;
        return body["interactions"] is JsonArray interactions
            ? interactions.Select(interaction => interaction!["eventId"]!.GetValue<Guid>())
            : [body["eventId"]!.GetValue<Guid>()];
    }
}
