using System.Net;
using Dapper;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

public sealed class TrackingConsentTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    [Theory]
    [InlineData("collect", true)]
    [InlineData("ingest", false)]
    public async Task An_upgraded_shop_whose_pages_tracked_gets_an_alarm_until_it_answers(string scope, bool isAlarmed)
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using (var before = await ingestion.StartOnAsync(database))
        {
            await IngestionFixture.SendAsync(before, "/v1/page", """{"anonymousId":"a"}""", scope);
            Assert.False(await HasAlarmAsync(before));
        }

        await using var connection = new NpgsqlConnection(database.ConnectionString);
        await connection.ExecuteAsync("""
            drop table tracking_consent;
            delete from schema_migrations where scriptname like '%_tracking_consent.sql'
            """);
        await using var after = await ingestion.StartOnAsync(database);
        using var admin = after.CreateClient("admin");
        Assert.Equal(isAlarmed, await HasAlarmAsync(after));

        using var empty = await admin.PutAsJsonAsync("/v1/shop/consent", new { });
        using var answered = await admin.PutAsJsonAsync("/v1/shop/consent", new { needsConsent = true });

        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.OK), (empty.StatusCode, answered.StatusCode));
        Assert.False(await HasAlarmAsync(after));
    }

    private static async Task<bool> HasAlarmAsync(ServiceHost service)
    {
        using var http = service.CreateClient();
        using var response = await http.GetAsync("/health/ready");
        return (await response.Content.ReadAsStringAsync()).Contains("track nobody", StringComparison.Ordinal);
    }
}
