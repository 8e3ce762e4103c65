using Ecom.Import.Events;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.Import.Customers;

/// <summary>Collects customer traits until all files have been read.</summary>
public sealed class KnownFacts : IDisposable
{
    private const int MaxFactsInMemory = 20_000;

    // The fields that justify an identify event. The country alone does not, since it is already in the order.
    private static readonly string[] _traitFields =
        [Targets.Email, "phone", "marketing", "marketingTime", "gender", "birthday", "registered", "paymentCustomer"];

    private static readonly string[] _consentFields = ["marketing", "marketingTime"];
    private static readonly string[] _locationFields = [Targets.Country, "region", "city"];

    private readonly DiskSort<PersonFacts> _facts =
        new(PersonFacts.Compare, PersonFacts.Write, PersonFacts.Read, MaxFactsInMemory);

    /// <summary>Records the customer traits in the rows.</summary>
    public void Add(string? id, IReadOnlyList<Record> rows, DateTimeOffset at)
    {
        var fields = rows[0].Table.Fields;
        if (id is null || !fields.Any(field => IsTrait(field) && rows.First(field) is not null))
        {
            return;
        }

        // The rows may come from several files, and the time in one must not date the state in another.
        var consent = rows.GroupBy(row => row.Table).Select(file => file.ToArray()).MaxBy(RankConsent)!;
        var traits = fields.Where(field => IsTrait(field) || _locationFields.Contains(field))
            .Union(_consentFields)
            .Select(field => (Field: field, Value: GetValue(_consentFields.Contains(field) ? consent : rows, field)))
            .Where(fact => fact.Value is not null)
            .ToDictionary(fact => fact.Field, fact => fact.Value!);
        if (FindWithdrawal(consent) is not null)
        {
            traits["marketing"] = "no";
        }

        if (rows[0].Kind == RecordKind.Customers && People.FindBrowser(rows) is { } browser)
        {
            traits[PersonFacts.Browser] = browser;
        }

        AddContact(traits, rows);
        _facts.Add(new PersonFacts(id, at, rows[0].Table.Source, traits)
        {
            UnsubscribedAt = FindUnsubscribeTime(consent) ?? default,
        });
    }

    /// <summary>Returns one event per customer with known traits, using the newest value of each.</summary>
    /// <param name="json">Writes events.</param>
    /// <param name="defaultTime">The time for traits without one.</param>
    public IEnumerable<PreparedEvent> ToEvents(EventJson json, DateTimeOffset defaultTime)
    {
        PersonFacts? known = null;
        foreach (var facts in _facts.Sorted())
        {
            if (known is not null && known.Id != facts.Id)
            {
                yield return known.ToEvent(json, defaultTime);
                known = null;
            }

            known = known is null ? facts : known.With(facts);
        }

        if (known is not null)
        {
            yield return known.ToEvent(json, defaultTime);
        }
    }

    public void Dispose() => _facts.Dispose();

    // The latest decision counts, and a withdrawal at the same time. Any of them beats a state without a time.
    private static (DateTimeOffset? At, bool IsWithdrawal, bool HasState) RankConsent(IReadOnlyList<Record> rows) =>
        (FindWithdrawal(rows) ?? FindUnsubscribeTime(rows)) is { } at ? (at, true, true)
        : GetValue(rows, "marketing") is { } state ? (state == "yes" ? rows.Time("marketingTime") : null, false, true)
        : (null, false, false);

    private static DateTimeOffset? FindUnsubscribeTime(IReadOnlyList<Record> rows) =>
        rows[0].Kind != RecordKind.Customers ? null
        : FindWithdrawal(rows) ?? (GetValue(rows, "marketing") != "no" ? null
            : rows.Time("marketingTime") ?? rows.Time(Targets.Updated) ?? rows[0].Table.Table.ModifiedAt);

    // A date alone counts from its end, so that a grant of the same day does not outlast the withdrawal.
    private static DateTimeOffset? FindWithdrawal(IReadOnlyList<Record> rows)
    {
        if (rows.FirstOrDefault(one => one.Flag("unsubscribed") == true) is not { } row)
        {
            return null;
        }

        var (stated, exportedAt) = (row.Time("unsubscribedTime"), row.Table.Table.ModifiedAt);
        return stated is not null && row["unsubscribedTime"]!.Contains(':') ? stated
            : stated < exportedAt.AddDays(-1) ? stated.Value.AddDays(1)
            : exportedAt;
    }

    private static void AddContact(Dictionary<string, string> traits, IReadOnlyList<Record> rows)
    {
        var isList = rows[0].Kind == RecordKind.Customers;
        var surname = rows.First("buyerName") is null && rows.First("firstName") is null && isList
            ? Targets.Name
            : "buyerName";
        string[] address = rows.First("street") is null ? [] : ["street", "postcode", "city", "region", "country"];
        Add("name", PersonNames.Join(rows.First("firstName"), rows.First(surname)));
        Add("address", string.Join(", ", address.Select(part => rows.First(part)).OfType<string>()));
        traits[$"{PersonFacts.Contact}typed"] = isList ? "false" : "true";

        void Add(string name, string? text)
        {
            if (!string.IsNullOrEmpty(text))
            {
                traits[PersonFacts.Contact + name] = text;
            }
        }
    }

    private static bool IsTrait(string field) =>
        _traitFields.Contains(field) || field.StartsWith(Targets.Trait, StringComparison.Ordinal);

    private static string? GetValue(IReadOnlyList<Record> rows, string field) => field switch
    {
        "registered" or "marketingTime" => rows.Time(field)?.ToString("O"),
        BirthDates.Field => BirthDates.Read(rows.With(field)),
        "marketing" when rows.First(field) is PersonFacts.Unconfirmed => PersonFacts.Unconfirmed,
        "marketing" => rows.With(field)?.Flag(field) switch { true => "yes", false => "no", null => null },
        _ => SharedContacts.FindOwn(rows, field),
    };
}
