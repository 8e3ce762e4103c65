using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling;
using Ecom.Profiling.Destinations;
using Ecom.Profiling.Destinations.Sync;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Destinations;

public sealed class DestinationPlanTests(Backends backends)
    : PlanTests(backends, "profiling", builder => builder.AddProfiling())
{
    private static readonly Guid _id = Guid.Parse("019b42c6-8a0e-7c1f-9d9a-5f1e0c3b2a10");

    protected override string Fill => $"""
        insert into consents select 'c' || i, 'marketing', true, now() from generate_series(1, {Many}) i;
        insert into customers (customer_id) values ('c1');
        insert into audiences (audience_id, name, purpose, condition, created_by, created_at, filled_at)
        values ('{_id}', 'All', 'marketing', 'cart_items > 0', 'test', now(), now());
        insert into audience_members select '{_id}', customer_id, now() from consents;
        insert into destinations (destination_id, name, kind, url, send_predictions, recommended_products, is_paused)
        values ('{_id}', 'Mail', 'brevo', '', true, 3, true);
        insert into destination_syncs values ('{_id}', '{_id}', '{_id}', '1', 'All');
        insert into destination_contacts select '{_id}', customer_id, customer_id, 3 from consents;
        insert into destination_properties select '{_id}', customer_id, customer_id from consents
        """;

    [Fact]
    public async Task A_batch_of_a_large_new_list_reads_only_its_own_rows()
    {
        var destination = (await Get<DestinationStore>().FindAsync(_id, default))!;
        var sync = Assert.Single(await Get<MemberStore>().ReadSyncsAsync(_id, default));
        await Get<MemberStore>().CompareAsync(sync, isWebhook: false, default);
        var ids = await Get<MemberStore>().TakeAdditionsAsync(sync, Page, default);
        Assert.Equal(Page, ids.Length);

        await AssertCheapAsync<MemberStore>(store => store.ReadSyncsAsync(_id, default));
        await AssertCheapAsync<MemberStore>(store => store.TakeAdditionsAsync(sync, Page, default));
        await AssertCheapAsync<MemberStore>(store => store.ConfirmAsync(sync, ids, areAdded: true, default));
        await AssertCheapAsync<MemberStore>(store => store.TakeRemovalsAsync(sync, Page, default));
        await AssertCheapAsync<MemberStore>(store => store.RecordSeenAsync(sync, ids, default));
        await AssertCheapAsync<PropertyStore>(store => store.QueueAsync(sync, Page, default));
        await AssertCheapAsync<PropertyStore>(store => store.ReadDueAsync(_id, Page, default));
        await AssertCheapAsync<PropertyStore>(store => store.ReadScanPageAsync(_id, default));
        await AssertCheapAsync<PropertyStore>(store => store.ReadAsync(destination, ids, isScan: false, default));
        await AssertCheapAsync<PropertyStore>(store => store.ReadJobAsync(_id, default));
        await AssertCheapAsync<ContactStore>(store => store.FinishLookupsAsync(sync, ids, default));
        await AssertCheapAsync<ContactStore>(store => store.ForgetAsync(_id, ids[..2], default));
        await AssertCheapAsync<ContactStore>(store =>
            store.LinkAsync(_id, [new() { ContactId = "a", CustomerId = "c1", Rank = 3 }], default));
        await AssertCheapAsync<DestinationExportReader>(reader => reader.ReadAsync("c2", default));
    }
}
