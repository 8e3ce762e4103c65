using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Webhooks;

/// <summary>
/// Stores webhook deliveries and tracks each until the receiver accepts it or its retries are exhausted.
/// </summary>
internal sealed class DeliveryStore(NpgsqlDataSource database, WebhookFeed feed, TimeProvider clock)
{
    private const int RetentionDays = 30;
    private const int PruneBatchSize = 5_000;
    private const string Matching = "where webhook_id = @webhookId and (@state::text is null or state = @state)";
    private const string IsActive = "w.disabled_at is null and (w.paused_until is null or w.paused_until <= @now)";

    private readonly string _select = $"""
        select delivery_id, number, d.position, kind, state, attempts, last_status, last_error, finished_at,
            greatest(next_at, case when state = 'pending'
                then (select paused_until from webhooks where webhook_id = @webhookId) end) as next_at
        from webhook_deliveries d
        join {feed.Events} using (position)
        {Matching}
        """;

    /// <summary>Returns whether any webhook exists.</summary>
    public Task<bool> HasWebhooksAsync(CancellationToken cancellation) =>
        database.ExecuteScalarAsync<bool>("select exists (select from webhooks)", null, cancellation);

    /// <summary>
    /// Creates a delivery of each new event for every webhook that subscribes to its kind, unless it has been disabled
    /// for the whole retention period. Run it on one replica at a time.
    /// </summary>
    public async Task FanOutAsync(CancellationToken cancellation)
    {
        var subjectFilter = feed.Subject is null ? ""
            : $"and (cardinality(behind.subjects) = 0 or event.{feed.Subject.Column}::text = any(behind.subjects))";
        var sql = $"""
            with reach as (
                select coalesce(max(position), 0) as last from {feed.Events}),
            behind as (
                select webhooks.* from webhooks, reach where seen < last for update of webhooks),
            added as (
                insert into webhook_deliveries (delivery_id, webhook_id, position, next_at)
                select gen_random_uuid(), behind.webhook_id, event.position, @now
                from behind, reach, {feed.Events} event
                where event.position > behind.seen and event.position <= reach.last
                    and (behind.disabled_at is null or behind.disabled_at >= @before)
                    and (cardinality(behind.kinds) = 0 or event.kind = any(behind.kinds)) {subjectFilter}
                order by event.position
                on conflict do nothing)
            update webhooks set seen = reach.last from behind, reach where webhooks.webhook_id = behind.webhook_id
            """;

        var now = clock.GetUtcNow().UtcDateTime;
        await database.ExecuteAsync(sql, new { now, before = now.AddDays(-RetentionDays) }, cancellation);
    }

    /// <summary>Webhooks with deliveries that are due.</summary>
    public async Task<IReadOnlyList<Guid>> ListDueWebhooksAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select webhook_id from webhooks w
            where {IsActive} and @now >= (
                select min(next_at) from webhook_deliveries d where d.webhook_id = w.webhook_id and state = 'pending')
            """;

        return await database.QueryAsync<Guid>(Sql, new { now = clock.GetUtcNow().UtcDateTime }, cancellation);
    }

    /// <summary>Deliveries of a webhook that are due, oldest event first.</summary>
    public async Task<IReadOnlyList<DueDelivery>> ListDueAsync(
        Guid webhookId, int limit, CancellationToken cancellation)
    {
        var sql = $"""
            select d.delivery_id, w.url, w.secret, w.previous_secret, w.previous_until, d.attempts, e.event_id,
                e.position, e.kind, e.version, e.at, e.body
            from webhook_deliveries d
            join webhooks w using (webhook_id)
            join {feed.Events} e using (position)
            where d.webhook_id = @webhookId and d.state = 'pending' and d.next_at <= @now and {IsActive}
            order by d.position
            limit @limit
            """;

        return await database.QueryAsync<DueDelivery>(
            sql, new { webhookId, limit, now = clock.GetUtcNow().UtcDateTime }, cancellation);
    }

    /// <summary>Records the outcome of an attempt: delivered, pending a retry, or dead.</summary>
    /// <returns>The state of the delivery.</returns>
    public async Task<string> RecordAttemptAsync(DueDelivery delivery, Attempt attempt, CancellationToken cancellation)
    {
        const string Sql = """
            update webhook_deliveries
            set state = @state, attempts = @attempts, next_at = coalesce(@nextAt, next_at), last_status = @Status,
                last_error = @Error, finished_at = case when @state = 'pending' then null else @now end
            where delivery_id = @DeliveryId
            """;

        var now = clock.GetUtcNow();
        var attempts = delivery.Attempts + 1;

        // A delivery that disabled its webhook is due as soon as the webhook is enabled.
        var wait = attempt.IsGone ? TimeSpan.Zero : RetrySchedule.After(attempts);
        var state = attempt.IsDelivered ? "delivered" : wait is null ? "dead" : "pending";
        await database.ExecuteAsync(
            Sql,
            new
            {
                delivery.DeliveryId,
                state,
                attempts,
                nextAt = state == "pending" ? (DateTime?)(now + wait!.Value).UtcDateTime : null,
                attempt.Status,
                attempt.Error,
                now = now.UtcDateTime,
            },
            cancellation);
        return state;
    }

    /// <summary>Lists a webhook's deliveries after the given number, in creation order.</summary>
    public async Task<IReadOnlyList<Delivery>> ListAsync(
        Guid webhookId, string? state, long after, int limit, CancellationToken cancellation)
    {
        var sql = $"{_select} and number > @after order by number limit @limit";

        return await database.QueryAsync<Delivery>(sql, new { webhookId, state, after, limit }, cancellation);
    }

    /// <summary>Returns a page of a webhook's deliveries in the given order, and their total.</summary>
    public async Task<(IReadOnlyList<Delivery> Items, long Total)> ListSortedAsync(
        Guid webhookId, string? state, string order, long offset, int limit, CancellationToken cancellation)
    {
        var arguments = new { webhookId, state, offset, limit };
        return (
            await database.QueryAsync<Delivery>(
                $"{_select} order by {order}, number offset @offset limit @limit", arguments, cancellation),
            await database.ExecuteScalarAsync<long>(
                $"select count(*) from webhook_deliveries {Matching}", arguments, cancellation));
    }

    /// <summary>Queues finished deliveries to be sent again with their original ids.</summary>
    /// <remarks>Without a delivery id, all that the request selects are sent.</remarks>
    /// <returns>The number of deliveries queued.</returns>
    public async Task<int> ReplayAsync(
        Guid webhookId, Guid? deliveryId, ReplayRequest request, CancellationToken cancellation)
    {
        var sql = $"""
            update webhook_deliveries d
            set state = 'pending', attempts = 0, next_at = @now, finished_at = null
            from {feed.Events} e
            where d.webhook_id = @webhookId and e.position = d.position
                and (@deliveryId::uuid is null or d.delivery_id = @deliveryId)
                and d.position between @from and @to and e.at between @since and @until
                and (d.state = 'dead' or (d.state = 'delivered' and @Delivered))
            """;

        var (from, to, since, until) = request.GetRange();
        var now = clock.GetUtcNow().UtcDateTime;
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var replayed = await connection.ExecuteAsync(
            sql, new { webhookId, deliveryId, from, to, since, until, request.Delivered, now }, cancellation);
        if (replayed > 0)
        {
            await connection.AuditAsync($"webhook:{webhookId}", null, new { replayed }, cancellation);
        }

        await connection.CommitAsync(cancellation);
        return replayed;
    }

    /// <summary>
    /// Deletes one batch of old successful deliveries, and turns those of long-disabled webhooks into dead letters.
    /// Dead letters and their events are retained.
    /// </summary>
    /// <returns>Whether there may be more.</returns>
    public async Task<bool> PruneBatchAsync(CancellationToken cancellation)
    {
        const string Deliveries = """
            delete from webhook_deliveries where state = 'delivered' and ctid = any(array(
                select ctid from webhook_deliveries where state = 'delivered' and finished_at < @before
                limit @PruneBatchSize))
            """;
        var expired = $"""
            update webhook_deliveries
            set state = 'dead', finished_at = @now, last_error = 'The webhook was disabled for {RetentionDays} days.'
            where state = 'pending' and ctid = any(array(
                select ctid from webhook_deliveries
                where state = 'pending'
                    and webhook_id = any(array(select webhook_id from webhooks where disabled_at < @before))
                limit @PruneBatchSize))
            """;
        var events = $"""
            delete from {feed.Events} where ctid = any(array(
                select ctid from {feed.Events} e
                where at < @before and not exists (select from webhook_deliveries d where d.position = e.position)
                limit @PruneBatchSize))
            """;

        var now = clock.GetUtcNow().UtcDateTime;
        var arguments = new { now, before = now.AddDays(-RetentionDays), PruneBatchSize };
        return await database.ExecuteAsync(Deliveries, arguments, cancellation) == PruneBatchSize
            || await database.ExecuteAsync(expired, arguments, cancellation) == PruneBatchSize
            || (!feed.KeepsEvents && await database.ExecuteAsync(events, arguments, cancellation) == PruneBatchSize);
    }
}
