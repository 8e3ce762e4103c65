using Ecom.Hosting.Keys;
using Ecom.Testing;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>
/// Six new customers who each pay 10.00 with the same device and card. Lists of terminals allow two of the payments,
/// hold three and block the last, whatever the default rules say.
/// </summary>
internal sealed record PlantedRing(string Name, string CaseId, string AlertId)
{
    public string CasePage => $"/fraud/cases/{CaseId}";

    public string CasePath => $"/v1/cases/{CaseId}";

    public static async Task<PlantedRing> CreateAsync(DemoShop shop)
    {
        var (name, api) = (DemoShop.NewId("ring"), shop.As(Roles.Fraud));
        await AddListsAsync(api);
        string? alertId = null;
        foreach (var number in Enumerable.Range(1, 6))
        {
            var decision = await api.PostAsync("fraud", "/v1/assess", new
            {
                paymentId = $"{name}/pay-{number}",
                orderId = $"{name}-order-{number}",
                customerId = $"{name}-{number}",
                deviceId = $"<b>{name}</b>",
                cardFingerprint = name,
                terminalId = number switch { <= 2 => "ring_allow", <= 5 => "ring_review", _ => "ring_block" },
                amount = 1_000,
                currency = "GBP",
            });
            alertId = (string?)decision["alertId"];
        }

        var alert = await api.GetAsync("fraud", $"/v1/alerts/{alertId}");
        return new PlantedRing(name, (string)alert["caseId"]!, alertId!);
    }

    private static async Task AddListsAsync(ShopApi api)
    {
        foreach (var action in await IsReadyAsync() ? [] : (string[])["allow", "review", "block"])
        {
            var (name, description) = ($"ring_{action}", "Decides planted rings.");
            await api.PostAsync("fraud", "/v1/lists", new { name, entity = "terminal", description });
            await api.PostAsync("fraud", $"/v1/lists/{name}/entries", new { value = name, reason = description });
            await api.PutAsync("fraud", $"/v1/lists/{name}", new { action, description });
        }

        await Eventually.BeTrueAsync(IsReadyAsync);

        async Task<bool> IsReadyAsync() =>
            $"{await api.GetAsync("fraud", "/v1/rules")}".Contains("ring_block", StringComparison.Ordinal);
    }
}
