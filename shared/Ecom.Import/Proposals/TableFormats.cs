using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Tables;

namespace Ecom.Import.Proposals;

/// <summary>Settles how a table writes its numbers, dates and ids: by an answer, its values or its mapping.</summary>
internal sealed class TableFormats
{
    private const string Dates = "dates";
    private const string Decimal = "decimal";

    private readonly MappedTable _table;
    private readonly MappingDraft _draft;
    private readonly ReadOptions _options;
    private readonly TableQuestions _questions;

    // Whether the dates have a language or a pattern, or the owner has given their order.
    private readonly bool _knowsDates;

    /// <summary>Applies what is known before the rows are read.</summary>
    public TableFormats(MappedTable table, MappingDraft draft, ReadOptions options, TableQuestions questions)
    {
        (_table, _draft, _options, _questions) = (table, draft, options, questions);
        table.OrderPrefix = Stores.GetPrefix(questions.Take(Stores.AnswerId));
        table.RepeatedRows = options.RepeatedRows ?? table.Mapping.RepeatedRows;
        table.Zone = table.Mapping.TimeZone is { } zone ? TimeZoneInfo.FindSystemTimeZoneById(zone) : options.Zone;
        var given = questions.Take(Dates)
            ?? (table.Mapping.Dates is { } own && !DateFormat.Parse(own).IsOrder ? own : FindLanguage());
        table.Dates = DateFormat.Parse(given ?? table.Mapping.Dates ?? DateFormat.DayFirst.Name);
        _knowsDates = given is not null;
    }

    /// <summary>
    /// Asks about ids such as 1,001. The same ids in other files must match, so the answer covers them too.
    /// </summary>
    public static void ResolveIds(TableFormats[] all)
    {
        string[] numbers = [.. all.SelectMany(one => one.FindGroupedIds())];
        Array.ForEach(all, one => one._table.Ungrouped = numbers);
    }

    /// <summary>Applies what the rows have shown, and asks the rest.</summary>
    /// <exception cref="SetupException">The column of the dates or the order numbers has none.</exception>
    public void Resolve()
    {
        // A spreadsheet that has saved a known export with semicolons has changed its formats too.
        var isResaved = _draft.IsPreset && _table.Mapping.DecimalSeparator is not null
            && _table.Table is TextTable { Separator: "semicolon" };
        ResolveNumbers(isResaved ? null : _table.Mapping.DecimalSeparator);
        var showsDates = !_knowsDates && ResolveDates(isResaved || _table.Mapping.Dates is null ? null : _table.Dates);

        // The next file may not show its formats.
        _draft.Mapping = _draft.Mapping with
        {
            Dates = _questions.IsAnswered(Dates) || showsDates ? _table.Dates.Name : _draft.Mapping.Dates,
            DecimalSeparator =
                _questions.IsAnswered(Decimal) ? _table.DecimalSeparator : _draft.Mapping.DecimalSeparator,
        };
        RequireValues();
        _table.Currency = _options.Currency ?? (_table.SharedSign is { } sign ? FindCurrency(sign) : null);
        _table.Export.Resolve(_table, _questions);
    }

    private void ResolveNumbers(char? stated)
    {
        var isClear = _table.Numbers.TryChoose(stated ?? default, out var point);
        var text = $"Is the decimal separator a point or a comma, in values such as {_table.Numbers.Example}?";
        var answer = isClear && !_questions.IsAnswered(Decimal) ? null
            : Ask(Decimal, text, ("point", "Point, as in 1,250.50"), ("comma", "Comma, as in 1.250,50"));
        _table.DecimalSeparator = answer switch { "comma" => ',', "point" => '.', _ => point };
    }

    // Returns whether the values show which of day and month comes first.
    private bool ResolveDates(DateFormat? stated)
    {
        var isClear = _table.Times.TryChoose(stated, out var order);
        _table.Dates = order;
        if (!isClear)
        {
            Ask(Dates, $"Does a date such as {_table.Times.Example} begin with the day or the month?",
                (DateFormat.DayFirst.Name, "The day"), (DateFormat.MonthFirst.Name, "The month"));
        }

        return isClear && _table.Times.Example is not null;
    }

    private void RequireValues()
    {
        if (_draft.IsPreset && _draft.IsSales && _draft[Targets.Order] is { Words.Count: 0 } order && _table.Rows > 0)
        {
            throw new SetupException($"{_draft.Name}: {order.Name} is empty, so the orders cannot be told apart. "
                + "Export the file again, or name columns that tell them apart, as in column.order=Date + City.");
        }

        if (_table.LeftOut.GetValueOrDefault(MappedTable.Nameless) == _table.Rows && _table.Rows > 0)
        {
            throw new SetupException($"{_table.Table.Name}: the event column is empty in all rows. Fill it in, "
                + "or name the event in a mapping (--map) under \"always\".");
        }

        if (_draft[Targets.Time] is { Words.Count: > 0 } time && _draft.Sample.Table == _table.Table
            && !_table.Mapping.Extract.ContainsKey(Targets.Time)
            && !time.Words.Any(one => _table.Dates.TryRead(one, _table.Zone, out _) || DateFormat.IsDate(one)))
        {
            throw new SetupException(time.IsClock
                ? $"{_draft.Name}: {time.Name} has times of day but no dates. Export the file again with the dates."
                : $"{_draft.Name}: '{time.Examples[0]}' in {time.Name} is no date of a usual form. Choose another "
                    + "column, or give the dates' pattern, as in dates=d.M.yyyy H.mm.");
        }
    }

    // The names of some months are the same in many languages.
    private string? FindLanguage()
    {
        var words = _draft[Targets.Time]?.Words ?? [];
        var unread = words.Where(one => one.Any(char.IsLetter) && !DateFormat.IsDate(one)).ToArray();
        (string Name, string Label)[] languages =
        [
            .. from language in unread is [] ? [] : DateFormat.Languages
               where unread.All(text => language.TryRead(text, _table.Zone, out _))
               select (language.Name, language.Culture.EnglishName),
        ];
        var answer = languages.Length > 1 ? Ask(Dates, $"In which language is the date {unread[0]}?", languages) : null;
        return answer ?? languages.FirstOrDefault().Name;
    }

    private string[] FindGroupedIds()
    {
        var grouped = _table.Fields.Where(Targets.IsId)
            .Where(target => _draft[target] is { } column && SpreadsheetId.AreGrouped(column.Filled)).ToArray();
        var example = grouped.SelectMany(target => _draft[target]!.Filled)
            .FirstOrDefault(id => SpreadsheetId.Ungroup(id) != id);
        _questions.Take("ids");
        if (example is null)
        {
            return [];
        }

        var text = $"Ids such as {example} have a thousands separator, as spreadsheets add it, and would not match "
            + $"{SpreadsheetId.Ungroup(example)} elsewhere. Are they numbers? If they were imported as written before, "
            + "keep them so, or everything counts twice.";
        var answer = Ask("ids", text, ("numbers", "They are numbers"), ("as-written", "Keep them as they are written"));
        return answer == "numbers" ? grouped : [];
    }

    // "$" means USD unless the shop uses another dollar, and likewise "元" CNY. Crown and yen signs are ambiguous.
    private string? FindCurrency(string sign)
    {
        var (codes, isAnswered) = (CurrencySign.Sharing(sign), _questions.IsAnswered("currency"));
        var text = $"Amounts are in {sign.ToLowerInvariant()}. Which currency is it?";
        return !isAnswered && codes.Contains(_options.ShopCurrency) ? null
            : !isAnswered && sign is "$" or "元" ? codes[0]
            : Ask("currency", text, [.. codes.Select(code => (code, code))]);
    }

    private string? Ask(string id, string text, params (string, string)[] choices) =>
        _questions.Ask(FormatPrompt.Create(id, text, choices) with { Option = $"--{id}" });
}
