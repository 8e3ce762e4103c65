namespace Ecom.Console.Sales.Changes;

/// <summary>How net sales changed between two periods, and why.</summary>
public sealed record ChangeReport(
    DateOnly From,
    DateOnly To,
    SalesPeriod Comparison,
    long NetSales,
    long PreviousNetSales,
    long Change,
    long? UsualChange,
    string Verdict,
    string Summary,
    ChangePart[] Split,
    ChangeItem[] Causes,
    ChangeItem[] Contributors,
    CoincidingEvent[] Events,
    string[] Unavailable)
{
    public SalesPeriod Period => new(From, To);

    /// <summary>Returns a sign that data is missing, or null.</summary>
    public CoincidingEvent? FindDataGap() => Array.Find(Events, one => one.Kind is "silent_sender" or "tracking");

    /// <summary>Links to the Sales page with the same period and comparison.</summary>
    public string LinkSales(string? filter, string compare) =>
        Links.Sales(From, To, filter is null ? [] : [filter]) + Links.Escape($"&compare={compare}");
}

/// <summary>A factor of net sales, and its part of the change.</summary>
public sealed record ChangePart(string Name, double? Previous, double? Value, long Amount);

/// <summary>A cause or a contributor.</summary>
public sealed record ChangeItem(string Kind, string? Filter, string Label, long Amount, string Text);

/// <summary>Something that coincided with a change.</summary>
public sealed record CoincidingEvent(string Kind, DateOnly? Day, string Text, string? Filter, string Label);

/// <summary>An unusual drop in a day's orders.</summary>
public sealed record SalesAlert(
    DateOnly Day, long Orders, long ExpectedOrders, long Sales, long ExpectedSales, DateTimeOffset DetectedAt);
