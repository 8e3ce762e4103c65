using Ecom.Fraud.Features;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Ecom.IntegrationTests.Fraud;

internal static class StoredVectors
{
    public static async Task ReplaceAsync(
        IServiceProvider services, string paymentId, Dictionary<string, double?> values)
    {
        var packed = await services.GetRequiredService<VectorStore>().PackAsync(
            new(new VectorNames([.. values.Keys]), [.. values.Values.Select(value => value ?? double.NaN)]), default);
        await services.GetRequiredService<NpgsqlDataSource>().ExecuteAsync(
            "update decisions set packed_vector = @packed where payment_id = @paymentId",
            new { packed, paymentId },
            CancellationToken.None);
    }
}
