using Ecom.Analytics.Tables;
using Ecom.Contracts.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Visits;

/// <summary>Removes a customer's ids, landing pages and search terms, and keeps the counts.</summary>
internal static class VisitErasureStore
{
    /// <summary>Erases in the open transaction. A visit that two people shared is erased with either.</summary>
    public static async Task EraseAsync(
        NpgsqlConnection connection, CustomerErased message, CancellationToken cancellation)
    {
        const string Sql = """
            with erased as (
                update visits
                set erased = true, customer_id = null, anonymous_id = null, recommendation_ids = '{}',
                    click_times = '{}', searched = false, landing_page = regexp_replace(landing_page, '.+', '(erased)')
                where visit_id = any(array(
                    select visit_id from visits where customer_id = @CustomerId or anonymous_id = any(@Own)
                    union all
                    select visit_id from searches where customer_id = @CustomerId
                    union all
                    select visit_id
                    from unnest(@Shared, @Starts, @Ends) as period (anonymous_id, starts_at, ends_at)
                    join visits using (anonymous_id)
                    where started_at < ends_at and ended_at >= starts_at))
                returning visit_id
            ),
            shared as (
                update sales set landing_page = '(erased)'
                where visit_id = any(array(select visit_id from erased)) and landing_page <> ''
            )
            update searches set term = '(erased)', visit_id = null, customer_id = null, anonymous_id = null,
                landing_page = regexp_replace(landing_page, '.+', '(erased)')
            where visit_id = any(array(select visit_id from erased))
            """;

        var arguments = ErasedPerson.From(message);
        await connection.ExecuteAsync(Sql, arguments, cancellation);
    }
}
