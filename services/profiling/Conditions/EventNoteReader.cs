using Ecom.Contracts.Payments;
using Ecom.Profiling.Events;
using Ecom.Rules.Syntax;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Conditions;

/// <summary>Warns of events, properties and products in a condition that the shop has never sent.</summary>
internal static class EventNoteReader
{
    private const string IsReadingLog = "select exists (select from pending_fills where name = 'events')";

    private const int MaxChecks = 20;
    private const int RecentEvents = 10_000;

    public static async Task<IEnumerable<string>> ReadAsync(
        NpgsqlDataSource database, string condition, CancellationToken cancellation)
    {
        var notes = new List<string>();
        var used = EventFunctions.FindFields(condition).Select(field => field.Events!)
            .SelectMany(events => events.Followers.Select(one => one.Events).Prepend(events)).ToArray();
        foreach (var events in used)
        {
            var query = new EventQuery();
            async Task<bool> ExistsAsync(string rows)
            {
                await using var command = database.CreateCommand($"select exists (select from {rows})");
                query.AddParameters(command);
                return await command.ExecuteScalarAsync(cancellation) is true;
            }

            var recent = $"({query.Table(events, forAll: true)} order by at desc limit {RecentEvents}) e";
            if (events.Kind != nameof(Cart) && !await ExistsAsync(recent))
            {
                notes.Add(events.Kind is nameof(PaymentAttempted) or nameof(PaymentDisputed)
                    ? $"Audiences cannot count \"{events.Name}\": profiling receives no payments, so it is always 0."
                    : $"No event \"{events.Name}\" is stored. The name of a custom event must match exactly.");
                continue;
            }

            foreach (var (rows, note) in GetChecks(events, query, recent).Distinct().Take(MaxChecks))
            {
                if (!await ExistsAsync(rows))
                {
                    notes.Add(note);
                }
            }
        }

        var usesCart = EventFunctions.CartFields.Any(one => condition.Contains(one.Name, StringComparison.Ordinal));
        if ((used.Length > 0 || usesCart)
            && await database.ExecuteScalarAsync<bool>(IsReadingLog, null, cancellation))
        {
            notes.Add("Events from before the upgrade are still being read, so the result may be incomplete.");
        }

        return notes.Distinct();
    }

    private static IEnumerable<(string Rows, string Note)> GetChecks(
        EventSelection events, EventQuery query, string recent)
    {
        const string Catalogue = "products c cross join lateral (select c.product_id) e";

        var filter = new EventFilterQuery(events, query.AddText);
        foreach (var (subject, value) in events.Parts.SelectMany(GetValues))
        {
            var field = filter.Find(subject, type: null);
            var wanted = value is null ? subject : new Comparison(ComparisonOperator.Equal, subject, value);
            var test = value is null ? $"{field.Sql} is not null" : filter.Translate(wanted);
            var text = ExpressionText.Write(wanted);
            yield return field.Sql.Contains("e.properties", StringComparison.Ordinal)
                ? ($"{recent} where {test}", $"No recent event \"{events.Name}\" has {text}.")
                : ($"{Catalogue} where {test}", $"No product in the catalogue has {text}.");
        }
    }

    private static IEnumerable<(Expression Subject, TextLiteral? Value)> GetValues(Expression part) => part switch
    {
        Comparison { Right: TextLiteral text } one => [(one.Left, text)],
        Membership many => many.Items!.OfType<TextLiteral>().Select(text => (many.Value, (TextLiteral?)text)),
        Call { Function: "property" or "attribute" } => [(part, null)],
        _ => [],
    };
}
