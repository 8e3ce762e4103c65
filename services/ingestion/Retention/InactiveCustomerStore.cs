using Ecom.Hosting.Keys;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.Privacy;
using Ecom.Ingestion.RawLog;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Retention;

/// <summary>Erases the people for whom nothing has been received, and reinstates them so they can return.</summary>
internal sealed class InactiveCustomerStore(
    NpgsqlDataSource database,
    ActivityWriter activity,
    PersonScopeStore scopes,
    CustomerDataStore customers,
    ReinstatementStore reinstatements,
    IServiceProvider services)
{
    private const int MaxPending = 500;
    private const int MaxFailures = 20;

    public async Task PruneAsync(DateTimeOffset before, CancellationToken cancellation)
    {
        // People are rejected while their requests are pending. An erasure would cancel an import that names them.
        const string Due = """
            select customer_id, is_expiring from customer_activity
            where last_at < @before and not exists (select from import_people)
            order by last_at
            limit greatest(0, @MaxPending - (select count(*) from privacy_requests where state = 'pending'))
            """;

        AuditContext.Current = new AuditContext
        {
            Actor = "retention",
            IsPerson = false,
            Action = "ExpireCustomer",
            Scopes = [Scopes.Privacy],
            Services = services,
            Reason = "Inactive for longer than the retention period",
        };
        await activity.UpdateAsync(cancellation);
        var due = await database.QueryAsync<(string, bool)>(Due, new { before, MaxPending }, cancellation);
        var failures = new List<Exception>();
        foreach (var (id, wasInterrupted) in due)
        {
            try
            {
                await ExpireAsync(id, wasInterrupted, before, cancellation);
            }
            catch (Exception error) when (!cancellation.IsCancellationRequested && failures.Count < MaxFailures)
            {
                // This person comes first in every later run, and must not hold up the others.
                failures.Add(error);
            }
        }

        if (failures.Count > 0)
        {
            throw new AggregateException(failures);
        }
    }

    private async Task ExpireAsync(
        string id, bool wasInterrupted, DateTimeOffset before, CancellationToken cancellation)
    {
        const string Mark = "update customer_activity set is_expiring = true where customer_id = @id";

        var isExpired = wasInterrupted;
        if (!await reinstatements.IsErasedAsync([id], [], cancellation))
        {
            if (await TryPostponeAsync(id, before, cancellation)
                || await database.ExecuteAsync(Mark, new { id }, cancellation) == 0)
            {
                return;
            }

            await customers.EraseAsync(new PersonKey(id), null, isFollowUp: false, cancellation);
            isExpired = true;
        }

        if (isExpired)
        {
            await reinstatements.RequestAsync([id], cancellation);
        }

        await database.ExecuteAsync("delete from customer_activity where customer_id = @id", new { id }, cancellation);
    }

    // The person may have been active today, or under another id.
    private async Task<bool> TryPostponeAsync(string id, DateTimeOffset before, CancellationToken cancellation)
    {
        const string Sql = $"""
            with newest as materialized (
                select greatest(
                    (select max(last_at) from (
                        select last_at from customer_activity where customer_id = any(@ids) offset 0) known),
                    (select max(received_at) from events
                     where hashtext(coalesce(customer_id, anonymous_id)) = any(array(select hashtext(unnest(@ids))))
                        and coalesce(customer_id, anonymous_id) = any(@ids) and {ActivityWriter.IsActivity})) as at)
            update customer_activity set last_at = at, is_expiring = false from newest
            where customer_id = @id and at >= @before
            returning 1
            """;

        var scope = await scopes.ReadAsync(new PersonKey(id), cancellation);
        string[] ids = [id, .. scope.Ids, .. scope.Browsers];
        return (await database.QueryLogAsync<int>(Sql, new { id, ids, before }, cancellation)).Count > 0;
    }
}
