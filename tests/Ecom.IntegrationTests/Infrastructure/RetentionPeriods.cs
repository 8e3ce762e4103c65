using Ecom.Storage.Retention;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.IntegrationTests.Infrastructure;

internal static class RetentionPeriods
{
    /// <summary>Sets a period through the API, and returns once it has been applied.</summary>
    public static async Task ApplyAsync(ServiceHost service, string name, int? days)
    {
        using var admin = service.CreateClient("admin");
        using var response = await admin.PutAsJsonAsync($"/v1/retention/{name}", new { days });
        response.EnsureSuccessStatusCode();
        await service.Services.GetRequiredService<RetentionPeriodStore>().PruneAsync(default);
    }
}
