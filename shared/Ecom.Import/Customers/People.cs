using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Customers;

/// <summary>Identifies the customer of each order, event and payment, and collects customer traits.</summary>
public sealed class People : IDisposable
{
    private const int MaxIds = 100_000;

    private static readonly string[] _idFields =
        [Targets.Customer, Targets.Email, Targets.CustomerKey, Targets.PaymentCustomer, "phone"];

    private readonly Dictionary<string, string> _idsByKey = new(StringComparer.Ordinal);
    private readonly Dictionary<ulong, string?> _listedAccounts = [];
    private readonly HashSet<ulong> _customers = [];
    private readonly HashSet<ulong> _accountKeys = [];
    private readonly HashSet<ulong> _visitors = [];
    private readonly List<string> _customerIds = [];

    /// <summary>The collected customer traits.</summary>
    public KnownFacts Facts { get; } = new();

    /// <summary>The number of known customers, or of visitors if the files have no customers.</summary>
    /// <remarks>A guest who has the e-mail address of an account is the same customer.</remarks>
    public int Count => _customers.Count > 0 ? _customers.Count(id => !_accountKeys.Contains(id)) : _visitors.Count;

    /// <summary>Whether some customers are identified only by a hash of their e-mail address or phone.</summary>
    public bool AreHashed { get; private set; }

    /// <summary>The ids of the first 100,000 customers.</summary>
    public IReadOnlyList<string> CustomerIds => _customerIds;

    /// <summary>Adds a customer from a customer file. Call this before reading any order.</summary>
    public void Add(IReadOnlyList<Record> rows, RowErrors errors)
    {
        if (FindId(rows) is not { } id)
        {
            errors.Add(rows[0], "the customer has neither an id nor an e-mail");
            return;
        }

        if (rows.First(Targets.CustomerKey) is { } key)
        {
            _idsByKey[key] = id;
        }

        Register(id, rows);
        Facts.Add(id, rows, rows.Time(Targets.Updated, errors) ?? rows.Time("registered", errors)
            ?? rows.Time(Targets.Time, errors) ?? default);
    }

    /// <summary>Returns the actor of the rows.</summary>
    /// <param name="rows">Rows of an order, a payment or an event.</param>
    /// <param name="guest">The visitor id to use if the rows identify nobody.</param>
    public Actor GetActor(IReadOnlyList<Record> rows, string guest)
    {
        var (customer, visitor) = (FindId(rows), rows.First(Targets.Visitor) ?? FindBrowser(rows));
        if (customer is not null)
        {
            Register(customer, rows);
        }
        else if (visitor is not null)
        {
            _visitors.Add(EventJson.ComputeHash(visitor));
        }

        return new Actor
        {
            Customer = customer,
            Visitor = visitor ?? (customer is null ? guest : null),
            Session = rows.First("session"),
            Device = rows.First("device"),
            Ip = rows.First("ip"),

            // Shopify gives an order to the customer with its address, whether or not the buyer signed in.
            Context = visitor is not null && rows[0].Table.Mapping.Source == "shopify"
                ? [.. OptionalFields.ReadContext(rows), new("checkout", "guest", "true")]
                : OptionalFields.ReadContext(rows),
        };
    }

    /// <summary>Returns whether the rows identify a customer or visitor.</summary>
    public static bool HasIdentity(IReadOnlyList<Record> rows) =>
        (rows.First(Targets.Customer) ?? rows.First(Targets.Email) ?? rows.First(Targets.CustomerKey)
            ?? rows.First(Targets.Visitor) ?? rows.First("phone")) is not null;

    public void Dispose() => Facts.Dispose();

    private string? FindId(IReadOnlyList<Record> rows)
    {
        if (rows.First(Targets.CustomerKey) is { } key && _idsByKey.TryGetValue(key, out var joined))
        {
            return joined;
        }

        foreach (var target in _idFields)
        {
            if (SharedContacts.FindOwn(rows, target) is not { } value || CellValues.IsAnonymous(value))
            {
                continue;
            }

            // Never use an address or number as an id, because ids are displayed, logged and exported.
            if (target != "phone" && !value.Contains('@'))
            {
                return value;
            }

            if ((target == "phone" ? DerivedIds.FromPhone(value) : DerivedIds.FromEmail(value)) is { } derived)
            {
                var account = _listedAccounts.Count > 0
                    ? _listedAccounts.GetValueOrDefault(EventJson.ComputeHash(derived)) : null;
                AreHashed |= account is null;
                return account ?? derived;
            }
        }

        return null;
    }

    // The buyer controls this value, so only the form of a generated id is accepted.
    internal static string? FindBrowser(IReadOnlyList<Record> rows) =>
        rows.First("browser") is { Length: >= 16 and <= 64 } id
            && id.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-') ? id : null;

    private void Register(string id, IReadOnlyList<Record> rows)
    {
        var asGuest = id != rows.First(Targets.Customer) ? null
            : rows.First(Targets.Email) is { } email ? DerivedIds.FromEmail(email)
            : rows.First("phone") is { } phone ? DerivedIds.FromPhone(phone) : null;
        if (asGuest is not null && asGuest != id)
        {
            var key = EventJson.ComputeHash(asGuest);
            _accountKeys.Add(key);

            // Ingestion would merge such a guest too, but only after every service has stored the orders.
            if (rows[0].Kind == RecordKind.Customers)
            {
                _listedAccounts[key] = _listedAccounts.GetValueOrDefault(key, id) == id ? id : null;
            }
        }

        if (_customers.Add(EventJson.ComputeHash(id)) && _customerIds.Count < MaxIds)
        {
            _customerIds.Add(id);
        }
    }
}
