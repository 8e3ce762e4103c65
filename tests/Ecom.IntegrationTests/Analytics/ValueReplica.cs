using Ecom.Api.Analytics;
using Ecom.Hosting.Keys;
using Ecom.Testing;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>Connects analytics to real services, with a key that may only view.</summary>
internal static class ValueReplica
{
    public static Task<ServiceHost> ConnectAsync(
        this AnalyticsFixture analytics, params (string Name, ServiceHost Service)[] peers) =>
        analytics.StartReplicaAsync(
        [
            ("Keys:Own", ServiceHost.GetKey(Scopes.View)),
            .. peers.Select(peer => ($"Services:{peer.Name}", (string?)peer.Service.Address.AbsoluteUri)),
        ]);

    public static async Task<ValueReport> ReadValueAsync(this ServiceHost replica, string query = "")
    {
        using var client = replica.CreateClient(Scopes.View);
        return (await client.GetFromJsonAsync<ValueReport>($"/v1/value?{query}"))!;
    }
}
