using System.Text.Json.Serialization;
using Ecom.Import.Orders;
using Ecom.Import.Products;
using Ecom.Import.Proofs;
using Ecom.Import.Reading;

namespace Ecom.Import.Sending;

/// <summary>The result of an import.</summary>
public sealed record ImportReport
{
    private const double MaxRejectedShare = 0.1;

    public required string Source { get; init; }

    /// <summary>Lines of orders in the files; 0 if there are none.</summary>
    public required int Lines { get; init; }

    /// <summary>Lines that repeat another one; not sent.</summary>
    public required int DuplicateLinesInFile { get; init; }

    /// <summary>The number of products that the catalogue accepted.</summary>
    public required int Products { get; init; }

    /// <summary>The number of products that were already up to date.</summary>
    public int UnchangedProducts { get; init; }

    /// <summary>The number of rejected products, by reason.</summary>
    public required IReadOnlyDictionary<string, int> RejectedProducts { get; init; }

    /// <summary>How many sold lines match the catalogue; null without orders or if it is unknown.</summary>
    public CatalogueMatch? CatalogueMatch { get; init; }

    /// <summary>The outcomes of the events and their lines.</summary>
    public required Tally Tally { get; init; }

    /// <summary>Days by which dates were shifted.</summary>
    public double ShiftDays { get; init; }

    /// <summary>Batches that an interrupted import had sent before.</summary>
    public int ResumedBatches { get; init; }

    /// <summary>The time that sending took, in seconds.</summary>
    public required double Seconds { get; init; }

    /// <summary>Whether nothing was sent.</summary>
    public bool DryRun { get; init; }

    /// <summary>The number of orders in the files, including those that were not sales.</summary>
    public int Orders { get; init; }

    /// <summary>Customers, or visitors where no customer is known.</summary>
    public int Customers { get; init; }

    /// <summary>The currency of the amounts below. If there are several, this is the one with the most sales.</summary>
    public string? Currency { get; init; }

    /// <summary>The number of sales, including those refunded later.</summary>
    public int Sales { get; init; }

    /// <summary>The value of the goods sold, after discounts and without shipping.</summary>
    public decimal Revenue { get; init; }

    /// <summary>The gift cards among those goods. Sales reports count them only when they are spent.</summary>
    public decimal GiftCards { get; init; }

    /// <summary>How the total of the sales comes about; null without sales.</summary>
    public OrderSums? Sums { get; init; }

    /// <summary>The sales of each month that has any.</summary>
    public IReadOnlyList<MonthOfSales> Months { get; init; } = [];

    /// <summary>Whether the files agree with how they are read; null without sales.</summary>
    public ImportProof? Proof { get; init; }

    /// <summary>The id with which the import can be undone; null if nothing was imported.</summary>
    public Guid? ImportId { get; init; }

    /// <summary>The number of refunds.</summary>
    public int Refunds { get; init; }

    /// <summary>The total amount refunded.</summary>
    public decimal Refunded { get; init; }

    /// <summary>Amounts in other currencies.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, HistoryTotals.Money>? OtherCurrencies { get; init; }

    /// <summary>The number of unreadable or rejected rows.</summary>
    public int Rejected { get; init; }

    /// <summary>The number of rows held back because their order has a rejected row.</summary>
    public int KeptBack { get; init; }

    /// <summary>Rows of the files, without blank ones.</summary>
    public int Rows { get; init; }

    /// <summary>
    /// The number of lines not sent: lines of orders that were not sales, postage, and lines held back.
    /// </summary>
    public int LinesNotSent { get; init; }

    /// <summary>The number of orders that were not sales, by status.</summary>
    public IReadOnlyDictionary<string, int> LeftOut { get; init; } = new Dictionary<string, int>();

    /// <summary>The unmapped columns of files that were read with a generic mapping.</summary>
    public IReadOnlyList<string> NotRead { get; init; } = [];

    /// <summary>Events other than orders, by name.</summary>
    public IReadOnlyDictionary<string, int> Events { get; init; } = new Dictionary<string, int>();

    /// <summary>Orders that an earlier import sent and that are cancelled now.</summary>
    public int CancelledSince { get; init; }

    /// <summary>The number of events sent per second.</summary>
    public double EventsPerSecond => Seconds > 0 ? Math.Round(Tally.Events / Seconds) : 0;

    /// <summary>The number of lines that are repeated in the files or were sent before.</summary>
    public int DuplicateLines => DuplicateLinesInFile + Tally.DuplicateLines;

    /// <summary>The number of lines that ingestion rejected.</summary>
    public int RejectedLines => Tally.RejectedLines.Values.Sum();

    /// <summary>
    /// Whether every line is accounted for as accepted, rejected, duplicate or deliberately not sent.
    /// </summary>
    public bool AddsUp => DryRun || Tally.AcceptedLines + DuplicateLines + RejectedLines + LinesNotSent == Lines;

    /// <summary>
    /// Whether something was accepted and at most 10 % of rows were rejected. A dry run must have no rejected rows.
    /// </summary>
    public bool IsGood => DryRun ? Rejected == 0
        : Tally.AcceptedEvents + Tally.DuplicateEvents + Products + UnchangedProducts > 0
            && Rejected + KeptBack <= MaxRejectedShare * Rows;

    /// <summary>Creates the report of files that have been read but not yet sent.</summary>
    /// <param name="source">Names of the files.</param>
    /// <param name="history">The events read from the files.</param>
    /// <param name="shopCurrency">The currency of amounts without one.</param>
    public static ImportReport Create(string source, History history, string shopCurrency)
    {
        var figures = history.Figures;
        var currencies = figures.Currencies
            .Select(one => KeyValuePair.Create(one.Key.Length == 0 ? shopCurrency : one.Key, one.Value)).ToArray();
        var main = currencies.FirstOrDefault().Value ?? new HistoryTotals.Money();
        return new ImportReport
        {
            Source = source,
            DryRun = true,
            Lines = figures.Lines + figures.RepeatedLines,
            DuplicateLinesInFile = figures.RepeatedLines,
            LinesNotSent = figures.Lines - figures.SentLines,
            Products = history.Catalogue.InFiles.Variants,
            RejectedProducts = new Dictionary<string, int>(),
            CatalogueMatch = history.Catalogue.Match(),
            Tally = new Tally(),
            ShiftDays = history.Json.Shift.TotalDays,
            Seconds = 0,
            Orders = figures.Orders,
            Customers = history.People.Count,
            Currency = currencies.Length > 0 ? currencies[0].Key : shopCurrency,
            Sales = main.Sales,
            Revenue = decimal.Round(main.Revenue, 4),
            GiftCards = main.GiftCards,
            Sums = main.Sales > 0 ? main.Sums : null,
            Months = [.. main.Months.Select(one => new MonthOfSales(one.Key, one.Value.Orders, one.Value.Total))],
            Proof = history.Proof,
            Refunds = main.Refunds,
            Refunded = decimal.Round(main.Refunded, 4),
            OtherCurrencies = currencies.Length > 1 ? currencies[1..].ToDictionary() : null,
            Rejected = history.Rejected.Count,
            KeptBack = history.Rejected.HeldBack,
            Rows = history.Tables.Sum(table => table.Rows),
            LeftOut = figures.LeftOut,
            NotRead = [.. history.Tables.SelectMany(table => table.NotRead).Distinct()],
            Events = figures.Events,
        };
    }
}

/// <summary>The sales of one month in an import's files.</summary>
/// <param name="Month">The first day of the month.</param>
/// <param name="Orders">The number of sales.</param>
/// <param name="Total">Their total before refunds, in major units.</param>
public sealed record MonthOfSales(DateOnly Month, int Orders, decimal Total);
