using System.Data.Common;
using System.Text.Json;
using Ecom.Shops.Privacy;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Storage.Audit;

/// <summary>Writes audit records.</summary>
public static class AuditWriter
{
    /// <summary>
    /// Records a change in the connection's open transaction. Without an <see cref="AuditContext"/> it does nothing.
    /// </summary>
    /// <param name="connection">The connection that makes the change.</param>
    /// <param name="subject">The kind and id of what changes, for example <c>purchase-order:42</c>.</param>
    /// <param name="before">The state before, or null if the subject is new. It must hold no personal data.</param>
    /// <param name="after">The state after, or null if the subject is deleted.</param>
    /// <param name="cancellation">Cancels the statement.</param>
    /// <param name="reason">The reason from the request body, if the operation has one.</param>
    /// <exception cref="EditConflictException">The subject has changed since it was read.</exception>
    public static async Task AuditAsync(
        this DbConnection connection,
        string subject,
        object? before,
        object? after,
        CancellationToken cancellation,
        string? reason = null)
    {
        if (AuditContext.Current is not { } context)
        {
            return;
        }

        subject = AuditContext.GetStoredSubject(subject, context.Services.GetRequiredService<PersonalData>());
        if (context.ReadAt is not null && context.CheckedSubjects.Add(subject))
        {
            await RejectConflictAsync(connection, subject, context, cancellation);
        }

        var json = context.Services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;
        await connection.ExecuteAsync(
            """
            insert into audit_records (at, actor, is_person, action, subject, before, after, reason, scopes)
            values (@at, @Actor, @IsPerson, @Action, @subject, @before::jsonb, @after::jsonb, @reason, @Scopes)
            """,
            new
            {
                at = context.Services.GetRequiredService<TimeProvider>().GetUtcNow(),
                context.Actor,
                context.IsPerson,
                context.Action,
                subject,
                before = before is null ? null : JsonSerializer.Serialize(before, json),
                after = after is null ? null : JsonSerializer.Serialize(after, json),
                reason = reason ?? context.Reason,
                context.Scopes,
            },
            cancellation);
    }

    private static async Task RejectConflictAsync(
        DbConnection connection, string subject, AuditContext context, CancellationToken cancellation)
    {
        // The lock makes a concurrent edit commit first. Only a later statement sees its record. An export is
        // recorded, but changes nothing. A person may have two tabs, while a program knows its own changes.
        await connection.ExecuteAsync(
            "select pg_advisory_xact_lock(hashtextextended('audit ' || current_schema() || @subject, 0))",
            new { subject },
            cancellation);
        var other = await connection.ExecuteScalarAsync<string>(
            """
            select actor from audit_records
            where subject = @subject and at > @ReadAt and (@IsPerson or actor <> @Actor) and action not like 'Export%'
            order by id desc limit 1
            """,
            new { subject, context.ReadAt, context.Actor, context.IsPerson },
            cancellation);
        if (other is not null)
        {
            throw new EditConflictException(other);
        }
    }
}
