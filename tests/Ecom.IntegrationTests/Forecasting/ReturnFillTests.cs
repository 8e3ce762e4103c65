using Ecom.IntegrationTests.Ingestion;
using Ecom.IntegrationTests.Orders;
using Ecom.Messaging.Fills;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Forecasting has its own broker here, so it can learn of refunds only from ingestion's log.</summary>
public sealed class ReturnFillTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    [Fact]
    public async Task Earlier_refunds_are_read_from_the_log_in_their_newest_state()
    {
        var (kept, failed) = (new SampleOrder("kept"), new SampleOrder("failed"));
        await SendAsync(kept.Version(0, "aaab"), kept.Refund(1, "aa"), kept.Refund(2, "", new { total = 3 }));
        await SendAsync(failed.Version(0, "a"), failed.Refund(1, "a"));
        await SendAsync(failed.Refund(2, "a", new { refund_id = "failed-r1", status = "failed" }));
        await using var shop = await RunningForecasting.StartAsync(
            ("Services:Ingestion", $"{ingestion.Service.Address}"));

        await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .ExecuteAsync("insert into pending_fills select 'returns'", null, default);
        await Eventually.BeTrueAsync(async () =>
        {
            await JobCycle.RunAsync<FillJob>(shop.Service);
            return await shop.CountAsync("pending_fills") == 0;
        });

        Assert.Equal(1, await shop.CountAsync("return_lines"));
        Assert.Equal(1, await shop.CountAsync("return_lines where product_id = 'kept-a' and units = 2"));
    }

    private async Task SendAsync(params string[] events)
    {
        var reply = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(events));
        Assert.Equal(events.Length, reply.Body.GetProperty("accepted").GetInt32());
    }
}
