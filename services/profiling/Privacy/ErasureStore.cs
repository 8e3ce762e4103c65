using Ecom.Contracts.Customers;
using Ecom.Messaging.Erasures;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Destinations;
using Ecom.Profiling.Disputes;
using Ecom.Profiling.Profiles;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Privacy;

/// <summary>Erases a customer's data. Their orders remain as anonymous baskets.</summary>
internal sealed class ErasureStore(
    NpgsqlDataSource database,
    ErasedIds erased,
    ReappearedIds returned,
    ProfileCache cache,
    DestinationErasureStore destinations,
    CampaignMemberStore campaigns) : IErasureStore
{
    /// <summary>Deletes the activity of <c>browsers</c> and <c>owners</c>.</summary>
    /// <remarks>Events must be deleted before the totals, to which an expiring event may just be moving.</remarks>
    public const string Activity = """
        delete from payment_outcomes where customer_id is null and order_id = any(array(
            select order_id from orders where anonymous_id = any(@browsers)));
        update orders set anonymous_id = null, properties = null where anonymous_id = any(@browsers);
        delete from refunds where anonymous_id = any(@browsers);
        delete from browsers where anonymous_id = any(@browsers);
        delete from events where anonymous_id = any(@browsers);
        delete from browser_visits where anonymous_id = any(@browsers);
        delete from touched_products where owner = any(@owners);
        delete from active_hours where owner = any(@owners);
        delete from custom_events where owner = any(@owners);
        """;

    private const string ErasePeriod = """
        delete from payment_outcomes where customer_id is null and order_id = any(array(
            select order_id from orders where anonymous_id = @AnonymousId and placed_at <@ tstzrange(@From, @Until)));
        delete from refunds r where anonymous_id = @AnonymousId and ownership_time(r) <@ tstzrange(@From, @Until);
        update orders set anonymous_id = null, properties = null
        where anonymous_id = @AnonymousId and placed_at >= @From and placed_at < @Until;
        delete from events where anonymous_id = @AnonymousId and at >= @From and at < @Until;
        delete from browser_visits where anonymous_id = @AnonymousId and at >= @From and at < @Until;
        delete from touched_products where owner = 'b:' || @AnonymousId and at >= @From and at < @Until;
        delete from active_hours where owner = 'b:' || @AnonymousId and at >= @From and at < @Until;
        delete from custom_events where owner = 'b:' || @AnonymousId and at >= @From and at < @Until;
        """;

    public async Task EraseAsync(CustomerErased message, CancellationToken cancellation)
    {
        await DeleteRowsAsync(message, cancellation);
        await cache.DeleteAsync(message.CustomerId);
    }

    /// <summary>
    /// Deletes all rows about a customer, including the anonymous activity in their browsers. When it returns, no
    /// writer or refresh that had seen the customer is still in flight, so nothing can reappear.
    /// </summary>
    /// <remarks>
    /// Each step commits separately, so that it blocks nobody while it waits. An erasure that fails partway is repeated
    /// from the start.
    /// </remarks>
    public async Task DeleteRowsAsync(CustomerErased message, CancellationToken cancellation)
    {
        const string History = $"""
            {PaymentOutcomeStore.Erase};
            update orders set customer_id = null, properties = null where customer_id = @customerId;
            delete from refunds where customer_id = @customerId;
            delete from events where customer_id = @customerId;
            {Activity}
            insert into changed_customers (customer_id, live, visit)
            select customer_id, false, false from customer_browsers
            where anonymous_id = any(@browsers || @shared) and customer_id <> @customerId;
            delete from customer_browsers where customer_id = @customerId or anonymous_id = any(@browsers);
            delete from sign_ins where customer_id = @customerId or anonymous_id = any(@browsers);
            delete from consents where customer_id = @customerId;
            delete from customers where customer_id = @customerId;
            """;

        // A refresh that is building this profile holds its rows, so the first statement waits for it to finish.
        const string Profile = """
            delete from changed_customers where customer_id = @customerId;
            delete from customer_segments where customer_id = @customerId;
            delete from fraud_marks where customer_id = @customerId;
            delete from carts where customer_id = @customerId;
            delete from profiles where customer_id = @customerId;
            delete from predictions where customer_id = @customerId;
            delete from audience_members where customer_id = @customerId;
            delete from campaign_members where customer_id = @customerId;
            delete from audience_events where customer_id = @customerId;
            delete from audience_entries where customer_id = @customerId;
            """;

        var (customerId, browsers) = (message.CustomerId, message.AnonymousIds.ToArray());
        var shared = message.SharedBrowsers.Select(period => period.AnonymousId).ToArray();
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await erased.RecordAsync(connection, message, cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);
        await campaigns.AnonymiseAsync(connection, customerId, cancellation);
        foreach (var period in message.SharedBrowsers)
        {
            await connection.ExecuteAsync(ErasePeriod, period, cancellation);
        }

        string[] owners =
        [
            new Owner(customerId, IsBrowser: false).Key,
            .. browsers.Select(browser => new Owner(browser, IsBrowser: true).Key),
        ];
        await connection.ExecuteAsync(History, new { customerId, browsers, shared, owners }, cancellation);
        await connection.ExecuteAsync(Profile, new { customerId }, cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await destinations.QueueAsync(connection, customerId, cancellation);
        await ErasedPersonStore.UnlinkAsync(connection, message, cancellation);
        await transaction.CommitAsync(cancellation);
    }

    /// <summary>Deletes erased customers who reappeared when Redis restored an older state.</summary>
    public async Task EraseAgainAsync(CancellationToken cancellation)
    {
        var back = returned.FindAsync(ProfileCache.ProfilePrefix, cancellation)
            .Concat(returned.FindAsync(ProfileCache.PredictionPrefix, cancellation));
        await foreach (var customers in back)
        {
            await Task.WhenAll(customers.Select(cache.DeleteAsync));
        }
    }
}
