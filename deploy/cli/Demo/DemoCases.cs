using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Decides some of the fraud cases that the simulated attacks opened, and adds a note to the first.</summary>
internal static class DemoCases
{
    public static async Task AddAsync(SystemClient client, bool isSimulated, CancellationToken cancellation)
    {
        var waiting = await ListAsync("queue");
        if (waiting is not [var first, ..])
        {
            return;
        }

        if ((await ListAsync($"{first["caseId"]}/notes")).Count == 0)
        {
            await PostAsync(first, "notes", new { note = "Asked the warehouse to hold these orders." });
        }

        if ((await ListAsync("queue?view=closed&limit=1")).Count > 0)
        {
            return;
        }

        // Only guests and the accounts of the simulator's thieves are marked as fraudsters.
        if (waiting.Skip(1).FirstOrDefault(one => one["customerId"] is null) is { } guest)
        {
            await PostAsync(guest, "close", new { outcome = "confirmed_fraud", note = "The card was stolen." });
            await PostAsync(guest, "block", new { });
        }

        var ofCustomers = waiting.Skip(1).Where(one => one["customerId"] is not null && one["amountAtRisk"] is not null)
            .OrderBy(one => (long?)one["amountAtRisk"]!["amount"])
            .ToArray();
        var ofThieves = ofCustomers.Where(one => $"{one["customerId"]}".StartsWith("x-", StringComparison.Ordinal));
        var thief = isSimulated ? ofThieves.FirstOrDefault(one => one != ofCustomers[0]) : null;
        if (thief is not null)
        {
            await PostAsync(thief, "close", new { outcome = "confirmed_fraud", note = "The cardholder denied it." });
        }

        // The mildest case may have a disputed payment, which the service refuses to call genuine.
        var genuine = new { outcome = "false_positive", note = "The customer confirmed it." };
        foreach (var caseId in ofCustomers.Where(one => one != thief).Select(one => one["caseId"]))
        {
            if (await client.TryPostAsync("fraud", $"/v1/cases/{caseId}/close", genuine, cancellation) is not null)
            {
                break;
            }
        }

        async Task<IReadOnlyList<JsonNode>> ListAsync(string path) =>
            (await client.GetAsync("fraud", $"/v1/cases/{path}", cancellation)).Rows();

        Task PostAsync(JsonNode target, string action, object body) =>
            client.PostAsync("fraud", $"/v1/cases/{target["caseId"]}/{action}", body, cancellation);
    }
}
