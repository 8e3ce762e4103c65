using Ecom.Import.Customers;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Orders;

/// <summary>The facts about an export that only all of its rows together show, and the user's choices for it.</summary>
public sealed class ExportFacts
{
    private static readonly string[] _timeFields =
        [Targets.Time, Targets.CancelTime, Targets.Updated, "paidTime", "shippedTime", "refundTime"];

    // The order of day and month is only known after the last row, so there is a candidate for each.
    private readonly Dictionary<DateFormat, (DateTimeOffset Time, string Text)> _latest = [];
    private string[]? _mappedTimes;
    private string? _previous;
    private bool _hasCashOnDelivery;

    /// <summary>Whether a cash-on-delivery order is a sale before it is shipped.</summary>
    public bool CountsCashOnDelivery { get; set; }

    /// <summary>Whether a cancelled order is a sale until its cancellation, instead of being left out.</summary>
    public bool CountsCancelled { get; set; }

    /// <summary>Whether the user has declared the file's orders to be complete and current.</summary>
    public bool ReplacesOrders { get; private set; }

    /// <summary>Whether some products are marked as having their stock tracked.</summary>
    public bool MarksTrackedStock { get; private set; }

    /// <summary>The latest time in the orders. The export was not made before it.</summary>
    public DateTimeOffset? LatestTime { get; private set; }

    public SharedContacts SharedContacts { get; } = new();

    public void Observe(Record row)
    {
        SharedContacts.Observe(row);
        if (row.Table.Mapping.Holds != RecordKind.Orders)
        {
            MarksTrackedStock |= row.Kind == RecordKind.Products && row["tracked"] is not null;
            return;
        }

        _hasCashOnDelivery = _hasCashOnDelivery || OrderState.AwaitsCashOnDelivery(row);
        foreach (var field in _mappedTimes ??= Array.FindAll(_timeFields, row.Table.Has))
        {
            if (row[field] is { } text && text != _previous)
            {
                Observe(_previous = text, row.Table.Dates, row.Table);
                if (DateReadings.MayDiffer(text))
                {
                    var other = row.Table.Dates == DateFormat.MonthFirst ? DateFormat.DayFirst : DateFormat.MonthFirst;
                    Observe(text, other, row.Table);
                }
            }
        }
    }

    /// <summary>Applies the user's choices. Call this once the formats of the table are resolved.</summary>
    internal void Resolve(MappedTable table, TableQuestions questions)
    {
        LatestTime = _latest.Values.Max(one => Read(one.Text, table.Dates, table));
        CountsCashOnDelivery = FindAnswer("cashOnDelivery", "Do unshipped orders count?") != "no" && _hasCashOnDelivery;
        ReplacesOrders = FindAnswer("replaceOrders", "Do its orders replace those that were imported before?") == "yes";

        string? FindAnswer(string id, string text) =>
            questions.IsAnswered(id) ? questions.Ask(id, text, [("yes", "Yes"), ("no", "No")]) : null;
    }

    private void Observe(string text, DateFormat format, MappedTable table)
    {
        if (Read(text, format, table) is { } time && time > _latest.GetValueOrDefault(format).Time)
        {
            _latest[format] = (time, text);
        }
    }

    // A time long after the file was written is a typing error.
    private static DateTimeOffset? Read(string text, DateFormat format, MappedTable table) =>
        format.TryRead(text, table.Zone, out var time) && time - table.Table.ModifiedAt < TimeSpan.FromDays(1)
            ? time.ToUniversalTime() : null;
}
