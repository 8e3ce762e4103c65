using Ecom.Ingestion;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Privacy;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Connectors;

/// <summary>The cost of handling deliveries does not depend on how many are stored.</summary>
public sealed class ConnectorPlanTests(Backends backends)
    : PlanTests(backends, "ingestion", builder => builder.AddIngestion())
{
    protected override string Fill => $$"""
        insert into connectors values ('shop', 'shopify', '{}', '', '{}');
        insert into connector_deliveries (connector_id, key, source, topic, body, owners, received_at, state)
        select 'shop', i, 'webhook', 'orders', repeat(md5(i::text), 10)::bytea, array[md5(i::text)],
               now() - make_interval(years => (i <= 20)::int),
               case when i > {{Many}} - 20 then 'pending' when i % {{Rare}} = 0 then 'failed' else 'processed' end
        from generate_series(1, {{Many}}) i;
        """;

    [Fact]
    public async Task Deliveries_are_processed_listed_erased_and_pruned_without_reading_the_others()
    {
        await AssertCheapAsync<ConnectorStore>(store => store.ReadActivityAsync("shop", default));
        await AssertCheapAsync<DeliveryStore>(async store =>
            await store.FinishAsync(await store.ReadPendingAsync("shop", default), store.CreateCache("shop"), default));
        await AssertCheapAsync<DeliveryLogStore>(log => log.ListAsync("shop", null, default), max: 1_001);
        await AssertCheapAsync<DeliveryLogStore>(log => log.ListAsync("shop", "failed", default));
        await AssertCheapAsync<DeliveryLogStore>(log => log.PruneAsync(DateTimeOffset.UtcNow.AddDays(-14), default));
        await AssertCheapAsync<CustomerDataStore>(data => data.ExportAsync("c7", default));
        await AssertCheapAsync<CustomerDataStore>(data => data.EraseAsync("c7", default));
    }
}
