using Ecom.Cli.Services;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Models;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Contracts.Profiles;
using Npgsql;

namespace Ecom.Cli.Backup;

/// <summary>
/// Recreates the messages that were in the broker when a database was copied and adds them to the outboxes. Extra
/// messages are harmless, because consumers deduplicate by id.
/// </summary>
/// <remarks>
/// Ingestion's messages are in its log. Most consumers record each message in their inbox, and messages missing from an
/// inbox are republished. Others deduplicate orders, payments and products by their own ids; these are republished for
/// several days, which is longer than a failed message waits. Champions, segments and alerts are republished in their
/// current state.
/// </remarks>
/// <param name="connection">An administrator connection to the restored database, which is not in use yet.</param>
/// <param name="copiedAt">When the database was copied.</param>
internal sealed class MessageRecovery(NpgsqlConnection connection, DateTimeOffset copiedAt)
{
    // The default inbox retention.
    private const int InboxRetentionDays = 14;
    private const int DaysWithoutInbox = 3;

    // At least one consumer has no inbox for each of these.
    private static readonly Type[] _withoutInbox =
    [
        typeof(OrderPlaced), typeof(OrderCancelled), typeof(ProductChanged), typeof(PaymentAttempted),
        typeof(PaymentDisputed), typeof(OrderChanged), typeof(OrderRefunded), typeof(CustomerIdentified),
    ];

    private static readonly (Type Message, string Queue)[] _withInbox =
    [
        (typeof(InteractionsRecorded), "interactions-recorded"),
        (typeof(CustomEventsRecorded), "custom-events-recorded"),
        (typeof(CustomerIdentified), "customer-identified"),
        (typeof(OrderRefunded), "order-refunded"),
    ];

    // Fraud has no inbox for these: it reads the log itself when Redis is new.
    private static readonly string[] _servicesWithInbox = ["feature-store", "recommendation", "profiling", "analytics"];

    /// <returns>The number of messages now in the outboxes.</returns>
    public async Task<long> RepublishAsync(CancellationToken cancellation)
    {
        var services = await StoredServices.ListAsync(connection, cancellation);
        await FindRecentAsync(cancellation);
        foreach (var (message, queue) in _withInbox)
        {
            foreach (var service in services.Where(service =>
                _servicesWithInbox.Contains(service.Name)
                && Subscribers.GetQueues("ingestion").Contains($"{service.Name}-{queue}")))
            {
                await FindMissingAsync(message, service.Schema, $"{service.Name}-{queue}", cancellation);
            }
        }

        await SendFoundAsync(cancellation);
        await PublishChampionsAsync(cancellation);
        if (await HasSegmentsAsync(cancellation))
        {
            await PublishSegmentsAsync(cancellation);
        }

        await PublishAlertsAsync(cancellation);
        var outboxes = services.Select(service => $"select 1 from {service.Schema}.outbox");
        await using var count = new NpgsqlCommand(
            $"select count(*) from ({string.Join(" union all ", outboxes)}) waiting", connection);
        return (long)(await count.ExecuteScalarAsync(cancellation))!;
    }

    // Events of one message share its id. An identity link found in an event is a separate message.
    private Task FindRecentAsync(CancellationToken cancellation) => RunAsync(
        $"""
        create temporary table recent as
        select bus_message_id as id, min(position) as position, min(received_at) as received_at,
            case when kind = any($2) then kind
                when kind = '{nameof(CustomEvent)}' then '{nameof(CustomEventsRecorded)}'
                else '{nameof(InteractionsRecorded)}' end as message
        from ingestion.events
        where received_at > $1
        group by id, message
        union all
        select link_message_id, position, received_at, '{nameof(CustomerIdentified)}'
        from ingestion.events
        where received_at > $1 and link_message_id is not null;
        """,
        cancellation,
        new NpgsqlParameter<DateTimeOffset> { TypedValue = copiedAt.AddDays(-InboxRetentionDays) },
        new NpgsqlParameter<string[]> { TypedValue = Array.ConvertAll(_withoutInbox, type => type.Name) });

    // An inbox deletes its oldest rows first and keeps every row for at least a day.
    private async Task FindMissingAsync(Type message, string schema, string queue, CancellationToken cancellation)
    {
        await RunAsync("create temporary table if not exists missing (id uuid primary key)", cancellation);
        await RunAsync(
            $"""
            insert into missing
            select id from recent
            where message = $1
                and received_at > (
                    select least(min(received_at), $2 - interval '1 day') from {schema}.inbox where endpoint = $3)
                and not exists (select from {schema}.inbox where endpoint = $3 and message_id = recent.id)
            on conflict do nothing
            """,
            cancellation,
            new NpgsqlParameter<string> { TypedValue = message.Name },
            new NpgsqlParameter<DateTimeOffset> { TypedValue = copiedAt },
            new NpgsqlParameter<string> { TypedValue = queue });
    }

    private async Task SendFoundAsync(CancellationToken cancellation)
    {
        const string Sql = """
            with found as (
                select id, type, list, recent.position
                from recent
                join unnest($1, $2, $3) as known (message, type, list) using (message)
                where id in (select id from missing) or (message = any($4) and received_at > $5)
            ), bodies as (
                select id, type, found.position, case
                    when list is null then min(body)
                    else format('{"%s":[%s]}', list, string_agg(body, ',' order by events.position)) end as body
                from found
                join ingestion.events on bus_message_id = id
                where received_at > $6
                group by id, type, list, found.position
                union all
                select id, type, found.position, link_body
                from found
                join ingestion.events on link_message_id = id
                where received_at > $6
            )
            insert into ingestion.outbox (message_id, message_type, body)
            select id, type, body from bodies order by position
            on conflict do nothing
            """;

        Type[] messages = [.. _withoutInbox.Union(_withInbox.Select(known => known.Message))];
        await RunAsync(
            Sql,
            cancellation,
            new NpgsqlParameter<string[]> { TypedValue = Array.ConvertAll(messages, type => type.Name) },
            new NpgsqlParameter<string[]> { TypedValue = Array.ConvertAll(messages, GetTypeName) },
            new NpgsqlParameter<string?[]> { TypedValue = Array.ConvertAll(messages, GetListProperty) },
            new NpgsqlParameter<string[]> { TypedValue = Array.ConvertAll(_withoutInbox, type => type.Name) },
            new NpgsqlParameter<DateTimeOffset> { TypedValue = copiedAt.AddDays(-DaysWithoutInbox) },
            new NpgsqlParameter<DateTimeOffset> { TypedValue = copiedAt.AddDays(-InboxRetentionDays) });
    }

    private Task PublishChampionsAsync(CancellationToken cancellation) => RunAsync(
        """
        insert into training.outbox (message_id, message_type, body)
        select distinct on (model) gen_random_uuid(), $1, json_build_object(
            'model', model, 'version', version, 'previousVersion', promotions.previous_version,
            'trainer', versions.trainer, 'artefactSha256', versions.artefact_sha256,
            'artefactPath', format('/v1/models/%s/versions/%s/artefact', model, version),
            'eventWeights', versions.settled -> 'eventWeights',
            'promotedBy', promotions.promoted_by, 'promotedAt', promotions.promoted_at)
        from training.aliases
        join training.versions using (model, version)
        join training.promotions using (model, version)
        where alias = 'champion'
        order by model, promotions.position desc
        """,
        cancellation,
        new NpgsqlParameter<string> { TypedValue = GetTypeName(typeof(ModelPromoted)) });

    // A backup that was taken just before the first upgrade lacks the table.
    private async Task<bool> HasSegmentsAsync(CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(
            "select to_regclass('profiling.customer_segments') is not null", connection);
        return await command.ExecuteScalarAsync(cancellation) is true;
    }

    private Task PublishSegmentsAsync(CancellationToken cancellation) => RunAsync(
        """
        insert into profiling.outbox (message_id, message_type, body)
        select gen_random_uuid(), $1, json_build_object(
            'customers', json_agg(json_build_object('customerId', customer_id, 'segment', segment)),
            'modelVersion', segment_version, 'assignedAt', $2)
        from (
            select *, row_number() over (partition by segment_version order by customer_id) / 100 as part
            from profiling.customer_segments) assigned
        group by segment_version, part
        """,
        cancellation,
        new NpgsqlParameter<string> { TypedValue = GetTypeName(typeof(SegmentsAssigned)) },
        new NpgsqlParameter<DateTimeOffset> { TypedValue = copiedAt });

    private Task PublishAlertsAsync(CancellationToken cancellation) => RunAsync(
        "update fraud.alert_events set published_at = null where published_at > $1",
        cancellation,
        new NpgsqlParameter<DateTimeOffset> { TypedValue = copiedAt.AddDays(-DaysWithoutInbox) });

    private static string GetTypeName(Type message) => $"{message.FullName}, {message.Assembly.GetName().Name}";

    private static string? GetListProperty(Type message) => message.Name switch
    {
        nameof(InteractionsRecorded) => "interactions",
        nameof(CustomEventsRecorded) => "events",
        _ => null,
    };

    private async Task RunAsync(string sql, CancellationToken cancellation, params NpgsqlParameter[] parameters)
    {
        await using var command = new NpgsqlCommand(sql, connection);
        command.Parameters.AddRange(parameters);
        await command.ExecuteNonQueryAsync(cancellation);
    }
}
