using Ecom.Analytics;
using Ecom.Analytics.Messages;
using Ecom.Analytics.ProductReports;
using Ecom.Analytics.Searches;
using Ecom.Analytics.Stats;
using Ecom.Analytics.Visits;
using Ecom.Contracts.Behaviour;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Analytics.VisitMessages;

namespace Ecom.IntegrationTests.Analytics;

public sealed class VisitPlanTests(Backends backends)
    : PlanTests(backends, "analytics", builder => builder.AddAnalytics())
{
    // A quarter of the visits, each with a search and an order, are those of one browser.
    protected override string Fill => $"""
        insert into visits (started_at, ended_at, day, anonymous_id, customer_id)
        select at, at, at, case i % 4 when 0 then 'kiosk' when 2 then null else 'b' || i end,
            case when i % 4 > 0 then 'c' || i end
        from generate_series(1, {Many}) i, lateral (select timestamptz '2026-11-01' - i * interval '1 hour') t (at);
        insert into sign_ins select anonymous_id, started_at, customer_id from visits where anonymous_id like 'b%';
        insert into searches (visit_id, searched_at, day, term, customer_id)
        select visit_id, started_at, day, 'mug', customer_id from visits;
        insert into sales (occurred_at, day, kind, order_id, customer_id, anonymous_id, visit_id)
        select ended_at, day, 'order', visit_id, customer_id, anonymous_id, visit_id from visits;
        insert into sales (occurred_at, ordered_at, day, kind, order_id, customer_id, anonymous_id, guest)
        select ended_at, ended_at, day, 'order', -visit_id, 'till', 'desk', true
        from visits where anonymous_id = 'kiosk';
        insert into sign_ins values ('desk', '2026-11-01', 'till');
        insert into daily_product_views select day, 1, 0, visit_id from visits
        """;

    [Theory]
    [InlineData("till", "unused")]
    [InlineData("ann", "desk")]
    public Task A_sign_in_does_not_read_earlier_orders(string customer, string browser) =>
        AssertCheapAsync<SalesWriter>(
            sales => sales.WriteAsync([ShopMessages.Identified(customer, At(0), browser)], default));

    [Fact]
    public async Task Events_erasures_and_a_year_of_reports_read_few_rows()
    {
        var year = new Period(new DateOnly(2025, 9, 29), new DateOnly(2026, 10, 2));
        var message = new InteractionsRecorded
        {
            Interactions = [View("kiosk", -19 * Day), Search("b1", -20 * Day, "mug", 1), View("new", 0)],
        };

        await AssertCheapAsync<VisitWriter>(
            visits => visits.WriteAsync([(new InboxEntry("", Guid.NewGuid()), message)], default));
        await AssertCheapAsync<SearchReader>(
            searches => searches.ReadAsync(year, Filters.None, new SearchPage(null, null, 0, Page), default));
        await AssertCheapAsync<ProductViewReader>(views => views.ReadAsync(year, Filters.None, default));
        await using var connection = await Database.OpenConnectionAsync();
        await AssertCheapAsync<VisitWriter>(
            _ => VisitErasureStore.EraseAsync(connection, ShopMessages.Erased("c3", At(0), "b3"), default));
    }
}
