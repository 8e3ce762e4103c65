using System.Text.Json.Serialization;
using Ecom.Import.Reading;

namespace Ecom.Import.Sending;

/// <summary>What an import came to.</summary>
public sealed record ImportReport
{
    private const double MostRefused = 0.1;

    public required string Source { get; init; }

    /// <summary>Lines of orders in the files; 0 if there are none.</summary>
    public required int Lines { get; init; }

    /// <summary>Lines that repeat another one; not sent.</summary>
    public required int DuplicateLinesInFile { get; init; }

    /// <summary>Products that the catalogue took.</summary>
    public required int Products { get; init; }

    /// <summary>Products that the catalogue had like this already.</summary>
    public int UnchangedProducts { get; init; }

    /// <summary>Products that the catalogue refused, by reason.</summary>
    public required IReadOnlyDictionary<string, int> RejectedProducts { get; init; }

    /// <summary>Verdicts on the events and their lines.</summary>
    public required Tally Tally { get; init; }

    /// <summary>Days by which dates were shifted.</summary>
    public double ShiftDays { get; init; }

    /// <summary>Batches that an interrupted import had sent before.</summary>
    public int ResumedBatches { get; init; }

    public required double Seconds { get; init; }

    /// <summary>Whether nothing was sent.</summary>
    public bool DryRun { get; init; }

    /// <summary>Orders in the files, those included that came to nothing.</summary>
    public int Orders { get; init; }

    /// <summary>Customers, or visitors where no customer is known.</summary>
    public int Customers { get; init; }

    /// <summary>Currency of the amounts below; of several the one with the most sales.</summary>
    public string? Currency { get; init; }

    /// <summary>Orders that are sales, also those that were refunded later.</summary>
    public int Sales { get; init; }

    /// <summary>What their goods cost after discounts, without shipping.</summary>
    public decimal Revenue { get; init; }

    /// <summary>Orders whose discount was taken off prices that may be reduced already.</summary>
    public int AssumedDiscounts { get; init; }

    public int Refunds { get; init; }

    /// <summary>What was paid back.</summary>
    public decimal Refunded { get; init; }

    /// <summary>Amounts in other currencies.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, HistoryFigures.Money>? OtherCurrencies { get; init; }

    /// <summary>Rows with something that cannot be read or taken.</summary>
    public int Rejected { get; init; }

    /// <summary>Rows that are kept back with them, since they belong to the same order.</summary>
    public int KeptBack { get; init; }

    /// <summary>Rows of the files, without blank ones.</summary>
    public int Rows { get; init; }

    /// <summary>Lines that are not sent: of orders that came to nothing, of postage, or kept back.</summary>
    public int LinesNotSent { get; init; }

    /// <summary>Orders that were no sale, by the word of their status.</summary>
    public IReadOnlyDictionary<string, int> LeftOut { get; init; } = new Dictionary<string, int>();

    /// <summary>Columns without a meaning, of lists whose columns have common names.</summary>
    public IReadOnlyList<string> NotRead { get; init; } = [];

    /// <summary>Events other than orders, by name.</summary>
    public IReadOnlyDictionary<string, int> Events { get; init; } = new Dictionary<string, int>();

    /// <summary>Orders and refunds that came with another content before; not taken.</summary>
    public int ChangedSince => Tally.ChangedEvents;

    /// <summary>Orders that an earlier import sent and that are cancelled now.</summary>
    public int CancelledSince { get; init; }

    public double EventsPerSecond => Seconds > 0 ? Math.Round(Tally.Events / Seconds) : 0;

    public int DuplicateLines => DuplicateLinesInFile + Tally.DuplicateLines;

    public int RejectedLines => Tally.RejectedLines.Values.Sum();

    /// <summary>Whether every line was judged, is a duplicate, or was not sent for a reason.</summary>
    public bool AddsUp => DryRun || Tally.AcceptedLines + DuplicateLines + RejectedLines + LinesNotSent == Lines;

    /// <summary>Whether something was taken and at most a tenth refused; in a dry run, whether nothing is.</summary>
    public bool IsGood => DryRun ? Rejected == 0
        : Tally.AcceptedEvents + Tally.DuplicateEvents + Products + UnchangedProducts > 0
            && Rejected + KeptBack <= MostRefused * Rows;

    /// <summary>What files come to before anything is sent.</summary>
    /// <param name="source">Names of the files.</param>
    /// <param name="history">What was read.</param>
    /// <param name="shopCurrency">Currency of what states none.</param>
    public static ImportReport Of(string source, History history, string shopCurrency)
    {
        var figures = history.Figures;
        var currencies = figures.Currencies
            .Select(one => KeyValuePair.Create(one.Key.Length == 0 ? shopCurrency : one.Key, one.Value)).ToArray();
        var main = currencies.FirstOrDefault().Value ?? new HistoryFigures.Money();
        return new ImportReport
        {
            Source = source,
            DryRun = true,
            Lines = figures.Lines + figures.RepeatedLines,
            DuplicateLinesInFile = figures.RepeatedLines,
            LinesNotSent = figures.Lines - figures.SentLines,
            Products = history.Catalogue.Listed.Variants,
            RejectedProducts = new Dictionary<string, int>(),
            Tally = new Tally(),
            ShiftDays = history.Json.Shift.TotalDays,
            Seconds = 0,
            Orders = figures.Orders,
            Customers = history.People.Count,
            Currency = currencies.Length > 0 ? currencies[0].Key : shopCurrency,
            Sales = main.Sales,
            Revenue = decimal.Round(main.Revenue, 4),
            AssumedDiscounts = figures.AssumedDiscounts,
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
