using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Ecom.Messaging;

/// <summary>Asks a service which messages it lacks after a restore.</summary>
/// <param name="Queue">The name of a consumer. A service that has no such consumer lacks nothing.</param>
/// <param name="Messages">When each message was published, by its id.</param>
public sealed record MissingMessagesRequest(string Queue, Dictionary<Guid, DateTimeOffset> Messages)
{
    /// <summary>The route, which responds with the ids.</summary>
    public const string Path = "/v1/inbox/missing";

    /// <summary>The maximum number of messages in a request.</summary>
    public const int MaxMessages = 500;
}

/// <summary>Register it in a service that reads the event log after a restore, and so lacks no messages.</summary>
public sealed class RecoversFromLog;

/// <summary>Lets ingestion find the messages that were in RabbitMQ when a backup was taken.</summary>
internal static class InboxEndpoints
{
    public static void Map(WebApplication app) => app.MapPost(MissingMessagesRequest.Path, FindMissingAsync)
        .RequireScope(Scopes.Service).ExcludeFromDescription();

    private static async Task<IResult> FindMissingAsync(
        MissingMessagesRequest request,
        NpgsqlDataSource database,
        Subscriptions subscriptions,
        ServiceIdentity identity,
        HttpContext context)
    {
        // An inbox deletes its oldest rows first, except those of parked messages, and keeps every row for at least a
        // day. It cannot tell whether an older message was processed.
        const string Sql = """
            select id from unnest(@ids, @times) as sent (id, at)
            where at > (
                    select least(backup_at - interval '1 day', (
                        select received_at from inbox
                        where not exists (
                            select from parked_messages parked
                            where parked.queue = inbox.endpoint and parked.message_id = inbox.message_id::text)
                        order by received_at limit 1))
                    from restore_state)
                and not exists (select from inbox where endpoint = @Queue and message_id = sent.id)
            """;

        if (request is not { Queue: not null, Messages.Count: <= MissingMessagesRequest.MaxMessages })
        {
            return ApiErrors.Create(
                StatusCodes.Status400BadRequest,
                $"Send a queue and at most {MissingMessagesRequest.MaxMessages} messages.");
        }

        var ids = request.Messages.Keys.ToArray();
        var times = request.Messages.Values.Select(time => time.UtcDateTime).ToArray();
        var isConsumed = subscriptions.GetNames(identity.Name).Contains(request.Queue);
        return Results.Ok(isConsumed && context.RequestServices.GetService<RecoversFromLog>() is null
            ? await database.QueryAsync<Guid>(Sql, new { request.Queue, ids, times }, context.RequestAborted)
            : []);
    }
}
