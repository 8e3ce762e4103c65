using System.Net;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Profiles;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class SegmentTests(Backends backends) : ProfilingFixture(backends)
{
    [Fact]
    public async Task A_promoted_segmentation_assigns_every_customer_and_a_roll_back_assigns_as_before()
    {
        await PublishAsync(Order("o1", "ann", Now, pounds: 10, backfill: true));
        await PublishAsync(Order("o2", "bob", Now, pounds: 900, backfill: true));
        await ReadProfileAsync("bob", p => p.Orders == 1);
        var first = await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));

        await ReadProfileAsync("ann", p => p is { Segment: "Loyal", SegmentVersion: 1 });
        await ReadProfileAsync("bob", p => p is { Segment: "Champions", SegmentVersion: 1 });
        var segments = await ReadSegmentsAsync(response => response is { ModelVersion: 1, CustomersWaiting: 0 });
        Assert.Equal([("Loyal", 1L), ("Champions", 1L)], segments.Segments.Select(one => (one.Name, one.Customers)));
        Assert.Equal([1_000, 90_000], segments.Segments.Select(one => Math.Round(one.TypicalSpent)));
        Assert.Equal(["bob"], await Service.CreateClient("read").GetFromJsonAsync<List<string>>(
            "/v1/segments/Champions/customers") ?? []);

        await PromoteAsync(2, ("New", 1_000), ("Lost", 90_000));
        await ReadProfileAsync("ann", p => p is { Segment: "New", SegmentVersion: 2 });
        await PublishAsync(first with { PreviousVersion = 2, PromotedAt = Now.AddHours(1) });
        await ReadProfileAsync("ann", p => p is { Segment: "Loyal", SegmentVersion: 1 });
        await ReadProfileAsync("bob", p => p is { Segment: "Champions", SegmentVersion: 1 });

        // A promotion raises no events; only services that keep a copy are informed.
        string[] all = ["ann 1 Loyal", "bob 1 Champions", "ann 2 New", "bob 2 Lost", "ann 1 Loyal", "bob 1 Champions"];
        await Eventually.BeTrueAsync(() => Task.FromResult(Assigned.Sum(one => one.Customers.Count) == all.Length));
        Assert.Equal(all.Order(), Assigned
            .SelectMany(message => message.Customers.Select(one =>
                $"{one.CustomerId} {message.ModelVersion} {one.Segment}"))
            .Order());
        await DrainAsync();
        Assert.Empty(Published);
    }

    [Fact]
    public async Task A_live_move_is_announced_once_and_an_imported_one_never()
    {
        await PublishAsync(Order("o1", "ann", Now, pounds: 10, backfill: true));
        await PublishAsync(Order("o2", "bob", Now, pounds: 10, backfill: true));
        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));
        await ReadProfileAsync("ann", p => p.Segment == "Loyal");
        await ReadProfileAsync("bob", p => p.Segment == "Loyal");

        await PublishAsync(Order("o3", "bob", Now, pounds: 890, backfill: true));
        await ReadProfileAsync("bob", p => p.Segment == "Champions");
        await PublishAsync(Order("o4", "ann", Now, pounds: 890));
        await ReadProfileAsync("ann", p => p.Segment == "Champions");

        await DrainAsync();
        var entered = Assert.Single(Published.OfType<CustomerEnteredSegment>());
        Assert.Equal(("ann", "Champions", 1), (entered.CustomerId, entered.Segment, entered.ModelVersion));
        var left = Assert.Single(Published.OfType<CustomerLeftSegment>());
        Assert.Equal(("ann", "Loyal", 1), (left.CustomerId, left.Segment, left.ModelVersion));
        var changed = Assert.Single(Published.OfType<CustomerProfileChanged>());
        Assert.Equal(("ann", "Champions"), (changed.CustomerId, changed.Segment));
        Assert.Equal((2, 90_000L), (changed.Orders, changed.Spent));
    }

    [Fact]
    public async Task Neither_a_redelivered_order_nor_a_visit_is_announced()
    {
        var order = Order("o1", "ann", Now);
        await PublishAsync(order);
        await DrainAsync();
        Assert.NotEmpty(Published);
        await PublishAsync(order);
        await PublishAsync(Visit("ann", Now));
        await ReadProfileAsync("ann", p => p is { Orders: 1, Views: 2 });
        await DrainAsync();

        Assert.Single(Published.OfType<CustomerProfileChanged>());
    }

    [Fact]
    public async Task A_damaged_segmentation_leaves_the_last_one_serving_and_profiles_follow_events()
    {
        await PublishAsync(Order("o1", "ann", Now, pounds: 10));
        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));
        await ReadProfileAsync("ann", p => p.Segment == "Loyal");

        await PromoteDamagedAsync(2);
        await Service.Log.WaitAsync("Cannot read the segmentation");
        await PublishAsync(Order("o2", "ann", Now, pounds: 890));
        await ReadProfileAsync("ann", p => p is { Orders: 2, Segment: "Champions", SegmentVersion: 1 });

        await PromoteAsync(3, ("New", 1_000), ("Lost", 90_000));
        await ReadProfileAsync("ann", p => p is { Segment: "Lost", SegmentVersion: 3 });
    }

    [Fact]
    public async Task Without_a_segmentation_the_response_explains_how_to_get_one()
    {
        var response = await Service.CreateClient("read").GetAsync("/v1/segments");

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Contains("/v1/runs", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_customer_who_returned_everything_is_segmented_by_net_spend()
    {
        await PromoteAsync(1, ("Lost", 0), ("Champions", 90_000));
        await PublishAsync(Order("o1", "ann", Now, pounds: 900));
        await PublishAsync(Order("o2", "bob", Now, pounds: 900));
        await PublishAsync(Order("o3", "bob", Now, pounds: 900));
        await ReadProfileAsync("ann", p => p.Segment == "Champions");
        await ReadProfileAsync("bob", p => p is { Segment: "Champions", Orders: 2 });

        await PublishAsync(Refund("r1", "o1", "ann", Now, pounds: 900));
        await PublishAsync(Cancellation("o2", "bob", Now));
        await PublishAsync(Refund("r2", "o2", "bob", Now, pounds: 900));

        await ReadProfileAsync("ann", p => p is { Segment: "Lost", Spent: 90_000, Refunded: 90_000 });
        Assert.Equal(2, await CountAsync("refunds"));
        await ReadProfileAsync("bob", p => p is { Segment: "Champions", Orders: 1, Spent: 90_000, Refunded: 0 });
    }

    [Fact]
    public async Task A_customer_who_has_no_orders_left_or_objects_is_in_no_segment()
    {
        string[] customers = ["ann", "bob", "eve"];
        foreach (var customer in customers)
        {
            await PublishAsync(Order($"o-{customer}", customer, Now));
        }

        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));
        foreach (var customer in customers)
        {
            await ReadProfileAsync(customer, p => p.Segment == "Loyal");
        }

        await PublishAsync(Cancellation("o-ann", "ann", Now));
        await PublishAsync(Identified("bob", null, Now) with
        {
            Consents = [new Consent { Purpose = "profiling", Granted = false, At = Now }],
        });

        await ReadProfileAsync("ann", p => p is { Orders: 0, Segment: null });
        await ReadProfileAsync("bob", p => p is { Orders: 1, Segment: null });
        await ReadSegmentsAsync(response => response is { CustomersWaiting: 0 });
        Assert.Equal(["eve"], await Service.CreateClient("read").GetFromJsonAsync<List<string>>(
            "/v1/segments/Loyal/customers") ?? []);
    }

    [Fact]
    public async Task A_customer_is_new_for_as_long_as_the_segmentation_says()
    {
        await PublishAsync(Order("o1", "ann", Now.AddDays(-31), pounds: 10));
        await PublishAsync(Order("o2", "ann", Now, pounds: 10));
        await PublishAsync(Order("o3", "bob", Now.AddDays(-30), pounds: 10));

        await PromoteAsync(1, newDays: 30, ("New", 2_000), ("Hibernating", 1_000));

        await WaitForProfileAsync("ann", p => p.Segment == "Hibernating");
        await ReadProfileAsync("bob", p => p.Segment == "New");
        await PublishAsync(Order("o4", "cat", Now.AddDays(1)));
        await WaitForProfileAsync("bob", p => p.Segment == "Hibernating");
    }

    [Fact]
    public async Task An_unknown_segment_is_not_found_but_an_empty_one_is()
    {
        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));
        await ReadSegmentsAsync(response => response.ModelVersion == 1);
        using var client = Service.CreateClient("read");

        Assert.Equal(HttpStatusCode.NotFound, (await client.GetAsync("/v1/segments/Champion/customers")).StatusCode);
        Assert.Empty(await client.GetFromJsonAsync<List<string>>("/v1/segments/Champions/customers") ?? ["none"]);
    }

    private Task<SegmentsResponse> ReadSegmentsAsync(Func<SegmentsResponse, bool> fits) => Eventually.ReadAsync(
        async () =>
        {
            using var response = await Service.CreateClient("read").GetAsync("/v1/segments");
            return response.IsSuccessStatusCode
                ? (await response.Content.ReadFromJsonAsync<SegmentsResponse>())!
                : new SegmentsResponse(0, 0, []);
        },
        fits);

    private sealed record SegmentsResponse(int ModelVersion, long CustomersWaiting, List<SegmentResponse> Segments);

    private sealed record SegmentResponse(string Name, long Customers, double TypicalSpent);
}
