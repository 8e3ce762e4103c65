using System.Security.Cryptography;
using System.Text;
using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Customers;

/// <summary>Identifies the customer of each order, event and payment, and collects customer traits.</summary>
public sealed class People : IDisposable
{
    private const int MaxIds = 100_000;

    private readonly Dictionary<string, string> _idsByKey = new(StringComparer.Ordinal);
    private readonly HashSet<ulong> _customers = [];
    private readonly HashSet<ulong> _visitors = [];
    private readonly List<string> _customerIds = [];

    /// <summary>The collected customer traits.</summary>
    public KnownFacts Facts { get; } = new();

    /// <summary>The number of known customers, or of visitors if the files have no customers.</summary>
    public int Count => _customers.Count > 0 ? _customers.Count : _visitors.Count;

    /// <summary>Whether some customers are identified only by a hash of their e-mail address.</summary>
    public bool AreHashed { get; private set; }

    /// <summary>The ids of the first 100,000 customers.</summary>
    public IReadOnlyList<string> CustomerIds => _customerIds;

    /// <summary>Returns the customer id derived from an e-mail address.</summary>
    public static string IdFromEmail(string email)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(email.Trim().ToLowerInvariant()));
        return $"email-{Convert.ToHexStringLower(hash)[..32]}";
    }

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

        Register(id);
        Facts.Add(id, rows, rows.Time("registered", errors) ?? rows.Time(Targets.Time, errors) ?? default);
    }

    /// <summary>Returns the actor of the rows.</summary>
    /// <param name="rows">Rows of an order, a payment or an event.</param>
    /// <param name="guest">The visitor id to use if the rows identify nobody.</param>
    public Actor GetActor(IReadOnlyList<Record> rows, string guest)
    {
        var (customer, visitor) = (FindId(rows), rows.First(Targets.Visitor));
        if (customer is not null)
        {
            Register(customer);
        }
        else if (visitor is not null)
        {
            _visitors.Add(EventJson.ComputeHash(Encoding.UTF8.GetBytes(visitor)));
        }

        return new Actor
        {
            Customer = customer,
            Visitor = visitor ?? (customer is null ? guest : null),
            Session = rows.First("session"),
            Device = rows.First("device"),
            Ip = rows.First("ip"),
            Context = OptionalFields.ReadContext(rows),
        };
    }

    /// <summary>Returns whether the rows identify a customer or visitor.</summary>
    public static bool HasIdentity(IReadOnlyList<Record> rows) =>
        (rows.First(Targets.Customer) ?? rows.First(Targets.Email) ?? rows.First(Targets.CustomerKey)
            ?? rows.First(Targets.Visitor)) is not null;

    public void Dispose() => Facts.Dispose();

    private string? FindId(IReadOnlyList<Record> rows)
    {
        if (rows.First(Targets.CustomerKey) is { } key && _idsByKey.TryGetValue(key, out var joined))
        {
            return joined;
        }

        var id = FindValue(Targets.Customer) ?? FindValue(Targets.Email) ?? FindValue(Targets.CustomerKey);
        if (id?.Contains('@') != true)
        {
            return id;
        }

        // Never use an e-mail address as an id, because ids are displayed, logged and exported.
        AreHashed = true;
        return IdFromEmail(id);

        string? FindValue(string target) => rows.First(target) is { } name && !CellValues.IsAnonymous(name) ? name : null;
    }

    private void Register(string id)
    {
        if (_customers.Add(EventJson.ComputeHash(Encoding.UTF8.GetBytes(id))) && _customerIds.Count < MaxIds)
        {
            _customerIds.Add(id);
        }
    }
}
