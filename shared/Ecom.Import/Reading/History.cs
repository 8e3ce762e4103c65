using Ecom.Import.Customers;
using Ecom.Import.Events;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Products;

namespace Ecom.Import.Reading;

/// <summary>A shop's files as events in the order of time, ready to be sent.</summary>
public sealed class History : IDisposable
{
    private const int MostEventsInMemory = 50_000;
    private const int MostLines = 100_000;

    private readonly DiskSort<PreparedEvent> _events =
        new(PreparedEvent.Compare, PreparedEvent.Write, PreparedEvent.Read, MostEventsInMemory);
    private ulong _content;

    private History(IReadOnlyList<MappedTable> tables, RejectedRows rejected, EventJson json) =>
        (Tables, Rejected, Json) = (tables, rejected, json);

    public IReadOnlyList<MappedTable> Tables { get; }

    public RejectedRows Rejected { get; }

    public Catalogue Catalogue { get; } = new();

    public People People { get; } = new();

    public HistoryFigures Figures { get; } = new();

    /// <summary>Writes the events; knows by how much their times were moved.</summary>
    public EventJson Json { get; }

    /// <summary>The same for the same files if they were read in the same way.</summary>
    public string Fingerprint => $"{EventCount}-{_content:x16}";

    public int EventCount => _events.Count;

    /// <summary>Everything but the catalogue, by time; the same files always give the same.</summary>
    public IEnumerable<PreparedEvent> Events => _events.Sorted();

    /// <summary>Not among the events: they matter only for orders that an earlier import sent.</summary>
    public IReadOnlyList<Cancellation> Cancellations { get; private set; } = [];

    /// <summary>Makes events of records.</summary>
    /// <param name="records">All of them, sorted so that those of one order stand together.</param>
    /// <param name="tables">Where they come from; how they are written is decided.</param>
    /// <param name="rejected">Takes rows that cannot be read.</param>
    /// <param name="shift">Added to every time.</param>
    /// <param name="now">Time of what states none.</param>
    public static History Of(IEnumerable<Record> records, IReadOnlyList<MappedTable> tables, RejectedRows rejected,
        TimeSpan shift, DateTimeOffset now)
    {
        var history = new History(tables, rejected, new EventJson(shift));
        var orders = new OrderIntake(history.People, history.Catalogue, history.Figures, history.Json, history.Add);
        var others = new OtherEvents(history.Json, history.People);
        foreach (var group in Groups(records))
        {
            var faults = new Faults();
            switch (group[0].Kind)
            {
                case RecordKind.Customers:
                    history.People.Add(group, faults);
                    break;
                case RecordKind.Products:
                    history.Catalogue.List(group, faults);
                    break;
                case RecordKind.Orders:
                    orders.Add(group, faults);
                    break;
                default:
                    history.AddOther(others, group, faults);
                    break;
            }

            if (faults.Found.Count > 0)
            {
                rejected.Add(group, faults);
            }
        }

        foreach (var person in history.People.Facts.Describe(history.Json, history.Figures.Last ?? now))
        {
            history.Add(person);
        }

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
            if (group.Count > MostLines)
            {
                throw new SetupException($"{record.Table.Table.Name}: more than {MostLines:N0} rows belong to "
                    + $"'{record.Key}'. Is that the column which tells one from another?");
            }
        }

        if (group.Count > 0)
        {
            yield return group;
        }
    }

    // What has no id stands alone, but for the parts of one JSON object and the rows of one list.
    private static bool BelongTogether(Record one, Record other) =>
        one.Kind == other.Kind && one.Key == other.Key && (one.Kind != RecordKind.Products || one.Table == other.Table)
        && (one.Key.Length > 0
            || (one.Table == other.Table && (one.Line == other.Line || OtherEvents.AreOneList(one, other))));

    private void Add(PreparedEvent item)
    {
        _events.Add(item);
        _content = unchecked((_content + (item.Content * 31)) ^ (ulong)item.At.UtcTicks);
    }

    private void AddOther(OtherEvents others, IReadOnlyList<Record> group, Faults faults)
    {
        // What is sent in part could not be corrected: it would come again as a duplicate.
        var events = others.Of(group, faults);
        foreach (var (name, item) in faults.Found.Count == 0 ? events : [])
        {
            Add(item);
            if (name is not null)
            {
                Figures.Add(name, item.At - Json.Shift);
            }
        }
    }
}
