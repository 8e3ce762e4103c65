using System.Security.Cryptography;
using System.Text;
using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Customers;

/// <summary>Whose an order, event or payment is, and what the files tell of the customers.</summary>
public sealed class People : IDisposable
{
    private const int MostNamed = 100_000;

    private readonly Dictionary<string, string> _idsByKey = new(StringComparer.Ordinal);
    private readonly HashSet<ulong> _customers = [];
    private readonly HashSet<ulong> _visitors = [];
    private readonly List<string> _named = [];

    /// <summary>What the files tell of the customers.</summary>
    public KnownFacts Facts { get; } = new();

    /// <summary>Known customers; in files that know none, browsers.</summary>
    public int Count => _customers.Count > 0 ? _customers.Count : _visitors.Count;

    /// <summary>Whether some are known by their e-mail alone, of which a hash is kept.</summary>
    public bool AreHashed { get; private set; }

    /// <summary>Ids of customers, the first hundred thousand.</summary>
    public IReadOnlyList<string> Named => _named;

    /// <summary>The id that stands for an e-mail address.</summary>
    public static string IdOfEmail(string email)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(email.Trim().ToLowerInvariant()));
        return $"email-{Convert.ToHexStringLower(hash)[..32]}";
    }

    /// <summary>Takes in a row of a customers' file, before any order is read.</summary>
    public void Add(IReadOnlyList<Record> rows, Faults faults)
    {
        if (IdOf(rows) is not { } id)
        {
            faults.Add(rows[0], "the customer has neither an id nor an e-mail");
            return;
        }

        if (rows.First(Targets.CustomerKey) is { } key)
        {
            _idsByKey[key] = id;
        }

        See(id);
        Facts.Learn(id, rows, rows.Time("registered", faults) ?? rows.Time(Targets.Time, faults) ?? default);
    }

    /// <summary>Whose some rows are.</summary>
    /// <param name="rows">Rows of an order, a payment or an event.</param>
    /// <param name="guest">Id of the person if nobody is named.</param>
    public Actor ActorOf(IReadOnlyList<Record> rows, string guest)
    {
        var (customer, visitor) = (IdOf(rows), rows.First(Targets.Visitor));
        if (customer is not null)
        {
            See(customer);
        }
        else if (visitor is not null)
        {
            _visitors.Add(EventJson.HashOf(Encoding.UTF8.GetBytes(visitor)));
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

    /// <summary>Whether some rows say who it was.</summary>
    public static bool Names(IReadOnlyList<Record> rows) =>
        (rows.First(Targets.Customer) ?? rows.First(Targets.Email) ?? rows.First(Targets.CustomerKey)
            ?? rows.First(Targets.Visitor)) is not null;

    public void Dispose() => Facts.Dispose();

    private string? IdOf(IReadOnlyList<Record> rows)
    {
        if (rows.First(Targets.CustomerKey) is { } key && _idsByKey.TryGetValue(key, out var joined))
        {
            return joined;
        }

        var id = NameIn(Targets.Customer) ?? NameIn(Targets.Email) ?? NameIn(Targets.CustomerKey);
        if (id?.Contains('@') != true)
        {
            return id;
        }

        // An address is no id: ids are shown, logged and given out.
        AreHashed = true;
        return IdOfEmail(id);

        string? NameIn(string target) => rows.First(target) is { } name && !CellWords.IsNobody(name) ? name : null;
    }

    private void See(string id)
    {
        if (_customers.Add(EventJson.HashOf(Encoding.UTF8.GetBytes(id))) && _named.Count < MostNamed)
        {
            _named.Add(id);
        }
    }
}
