using Ecom.Hosting.Keys;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>
/// Six new customers who each pay 10.00 with the same device and card. The default rules allow two of the payments,
/// hold three and block the last.
/// </summary>
internal sealed record PlantedRing(string Name, string CaseId, string AlertId)
{
    public string CasePage => $"/fraud/cases/{CaseId}";

    public string CasePath => $"/v1/cases/{CaseId}";

    public static async Task<PlantedRing> CreateAsync(DemoShop shop)
    {
        var (name, api) = (DemoShop.NewId("ring"), shop.As(Roles.Fraud));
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
                amount = 1_000,
                currency = "GBP",
            });
            alertId = (string?)decision["alertId"];
        }

        var alert = await api.GetAsync("fraud", $"/v1/alerts/{alertId}");
        return new PlantedRing(name, (string)alert["caseId"]!, alertId!);
    }
}
