using Ecom.Cli.Simulator;

namespace Ecom.Cli.Demo;

/// <summary>Adds subscribers without an order, because simulated people register only at the checkout.</summary>
internal static class DemoSubscribers
{
    public static Task AddAsync(SystemClient client, TimeProvider clock, CancellationToken cancellation)
    {
        var batch =
            from number in Enumerable.Range(1, 8)
            let at = clock.GetUtcNow().AddDays(-3 * number)
            let name = Contacts.GetName($"reader-{number}")
            select new
            {
                Type = "identify",
                MessageId = $"demo-reader-{number}",
                UserId = $"reader-{number}",
                Traits = new
                {
                    name,
                    Email = Contacts.GetEmail(name, number),
                    CreatedAt = at,
                    Consents = new[] { new { Purpose = "marketing", Granted = true, at } },
                },
            };
        return client.PostAsync("ingestion", "/v1/batch", new { batch }, cancellation);
    }
}
