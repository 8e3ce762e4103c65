using Ecom.Import.Customers;
using Ecom.Import.Events;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Products;
using Ecom.Import.Proofs;

namespace Ecom.Import.Reading;

/// <summary>The events from a shop's files in time order, ready to be sent.</summary>
public sealed class History : IDisposable
{
    private const int MaxEventsInMemory = 20_000;
    private const int MaxLines = 100_000;

    private readonly DiskSort<PreparedEvent> _events =
        new(PreparedEvent.Compare, PreparedEvent.Write, PreparedEvent.Read, MaxEventsInMemory)
        {
            GetSize = item => item.Json.Length,
        };

    private ulong _content;

    public required IReadOnlyList<MappedTable> Tables { get; init; }

    public required RejectedRows Rejected { get; init; }

    public required Catalogue Catalogue { get; init; }

    public People People { get; } = new();

    public HistoryTotals Figures { get; } = new();

    /// <summary>Whether the files agree with this reading; null if they have no sales.</summary>
    public ImportProof? Proof { get; internal set; }

    /// <summary>The event serializer, which also holds the time shift.</summary>
    public required EventJson Json { get; init; }

    /// <summary>A hash that is equal for the same files read with the same options.</summary>
    public string Fingerprint => $"{EventCount}-{_content:x16}";

    public int EventCount => _events.Count;

    /// <summary>All events except the catalogue, in a deterministic time order.</summary>
    public IEnumerable<PreparedEvent> Events => _events.Sorted();

    /// <summary>
    /// The cancelled orders. They are not in the events, because they matter only if an earlier import sent the order.
    /// </summary>
    public IReadOnlyList<Cancellation> Cancellations { get; private set; } = [];

    /// <summary>Converts records to events.</summary>
    /// <param name="records">All records, sorted so that those of one order are adjacent.</param>
    /// <param name="tables">The source tables, with their number and date formats resolved.</param>
    /// <param name="rejected">Collects the rows that cannot be read.</param>
    /// <param name="catalogue">Collects the products.</param>
    /// <param name="shift">Added to every time.</param>
    /// <param name="now">The time for records without one.</param>
    public static History Create(IEnumerable<Record> records, IReadOnlyList<MappedTable> tables, RejectedRows rejected,
        Catalogue catalogue, TimeSpan shift, DateTimeOffset now)
    {
        var history = new History { Tables = tables, Rejected = rejected, Catalogue = catalogue, Json = new(shift) };
        var orders = new OrderIntake(
            history.People, catalogue, history.Figures, history.Json, now.AddDays(1), history.Add);
        var others = new OtherEvents(history.Json, history.People);
        foreach (var group in Groups(records))
        {
            var errors = new RowErrors();
            switch (group[0].Kind)
            {
                case RecordKind.Customers:
                    history.People.Add(group, errors);
                    break;
                case RecordKind.Products:
                    history.Catalogue.AddFromFile(group, errors);
                    break;
                case RecordKind.Orders:
                    orders.Add(group, errors);
                    break;
                default:
                    history.AddOther(others, group, errors);
                    break;
            }

            if (errors.Found.Count > 0)
            {
                rejected.Add(group, errors);
            }
        }

        foreach (var person in history.People.Facts.ToEvents(history.Json, history.Figures.Last ?? now))
        {
            history.Add(person);
        }

        history.Catalogue.ApplyParents();
        history.Cancellations = orders.Cancellations;
        return history;
    }

    public void Dispose()
    {
        _events.Dispose();
        People.Dispose();
    }

    private static IEnumerable<IReadOnlyList<Record>> Groups(IEnumerable<Record> records)
    {
        var group = new List<Record>();
        foreach (var record in records)
        {
            if (group.Count > 0 && !BelongTogether(group[^1], record))
            {
                yield return group;
                group = [];
            }

            group.Add(record);
            if (group.Count > MaxLines)
            {
                throw new SetupException($"{record.Table.Table.Name}: more than {MaxLines:N0} rows belong to "
                    + $"'{record.Key}'. Is the right column mapped as the id?");
            }
        }

        if (group.Count > 0)
        {
            yield return group;
        }
    }

    // Records without an id are not grouped, except for the parts of one JSON object and the rows of one list.
    private static bool BelongTogether(Record one, Record other) =>
        one.Kind == other.Kind && one.Key == other.Key
        && (one.Kind != RecordKind.Products || FileProduct.CanShareProduct(one.Table, other.Table))
        && (one.Key.Length > 0 || AreParts(one, other));

    private static bool AreParts(Record one, Record other) =>
        one.Table == other.Table && (one.Line == other.Line || OtherEvents.AreOneList(one, other));

    private void Add(PreparedEvent item)
    {
        _events.Add(item);
        _content = unchecked((_content * 31) + EventJson.ComputeHash(item.Json.Span));
    }

    private void AddOther(OtherEvents others, IReadOnlyList<Record> group, RowErrors errors)
    {
        // A partly sent group could not be corrected, because resending it would count as a duplicate.
        var events = others.Create(group, errors);
        foreach (var (name, item) in errors.Found.Count == 0 ? events : [])
        {
            Add(item);
            if (name is not null)
            {
                Figures.Add(name, item.At - Json.Shift);
            }
        }
    }
}
