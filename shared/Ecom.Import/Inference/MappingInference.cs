using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Inference;

/// <summary>Takes a first guess at each table's mapping, relates the tables, and completes the guesses.</summary>
internal sealed class MappingInference
{
    // Different tables often share a header as short as "id,name".
    private const int MaxShortHeader = 3;

    private readonly List<MappingDraft> _drafts = [];
    private readonly List<(Table Table, int HeaderRow, MappingDraft Draft)> _tables = [];

    /// <param name="files">The tables of each file.</param>
    /// <param name="userMappings">The user's mappings, which take precedence over the presets.</param>
    /// <param name="questions">Receives what the tables leave open.</param>
    public MappingInference(
        IReadOnlyList<IReadOnlyList<Table>> files, IReadOnlyList<Mapping> userMappings, Questions questions)
    {
        foreach (var file in files.Where(file => file.Count == 1))
        {
            RequireColumns(file[0]);
        }

        var byFile =
            files.Select(file => file.Select(table => Add(table, userMappings, questions)).ToArray()).ToArray();
        foreach (var draft in _drafts)
        {
            ReportNearMiss(draft, userMappings.Except(_drafts.Select(one => one.Recognised).OfType<Mapping>()));
            TableKinds.Detect(draft, _drafts);
            ColumnInference.AssignClear(draft);
        }

        ReturnInference.AskForSecondLines(_drafts);
        var joins = new TableJoins(_drafts);
        joins.Find();
        joins.ResolveLookups();
        Array.ForEach(byFile, file => ResolveKinds(file, joins));
        joins.Find();
        foreach (var draft in _drafts.Where(draft => draft is { Recognised: null, IsReturns: false }))
        {
            ColumnInference.AskForGaps(draft, joins.GetParts(draft));
        }

        foreach (var draft in _drafts)
        {
            var hasPriceList = _drafts.Exists(one => one.Kind == RecordKind.Products && one[Targets.Price] is not null);
            DraftSteps.Run(draft, joins.GetParts(draft), hasPriceList);
            BindToHeader(draft);
        }
    }

    public IReadOnlyList<MappingDraft> Drafts => _drafts;

    /// <summary>One proposal for each layout. Tables with the same header share that of the first.</summary>
    public IReadOnlyList<MappingProposal> Proposals => [.. _drafts.Select(draft => draft.ToProposal())];

    /// <summary>Returns the tables to import.</summary>
    /// <exception cref="SetupException">There are none.</exception>
    public IReadOnlyList<MappedTable> CreateTables()
    {
        var skipped = _tables.Where(one => one.Draft is { Kind: RecordKind.Other, IsLookup: false })
            .Select(one => $"{one.Table.Name} is not imported. {one.Draft.Mapping.Advice}".TrimEnd()).ToArray();
        var read = _tables.FindAll(one => one.Draft.Kind != RecordKind.Other);
        if (read.Count == 0 && _drafts.Find(draft => draft.Mapping.Advice is not null) is { } unusable)
        {
            throw new SetupException($"{unusable.Name}: {unusable.Mapping.Advice}");
        }

        return read.Count == 0
            ? throw new SetupException($"{_tables[0].Table.Name}: there is no table of orders, products, customers, "
                + "payments or behaviour. If there is, say which with an answer such as holds=orders.")
            : [.. read.Select((one, number) => new MappedTable(one.Table, one.Draft.Mapping, one.HeaderRow, number)
            {
                Notes =
                [
                    .. one.Table == one.Draft.Sample.Table ? one.Draft.Notes.Distinct() : [],
                    .. number == read.Count - 1 ? skipped : [],
                ],
            })];
    }

    private MappingDraft Add(Table table, IReadOnlyList<Mapping> userMappings, Questions questions)
    {
        var found = MappingDetector.Find(table, userMappings);
        var row = found?.Row ?? TableHeader.Find(table);
        var header = TableHeader.GetNames(table, row);
        var draft = _drafts.Find(other => other.Recognised == found?.Mapping && header.Length > MaxShortHeader
            && other.Sample.Header.SequenceEqual(header) && other.Sample.RowCount > 0
            && ReturnInference.IsNamedReturns(other.Sample.Stem)
                == ReturnInference.IsNamedReturns(TableSample.GetStem(table))
            && (row != TableHeader.None || other.Sample.Stem.Where(char.IsLetter)
                .SequenceEqual(TableSample.GetStem(table).Where(char.IsLetter))));
        if (draft is null)
        {
            draft = new MappingDraft(new TableSample(table, row), questions);
            _drafts.Add(draft);
            if (found?.Mapping is { } mapping)
            {
                draft.Start(mapping, mapping.IsCommon && !userMappings.Contains(mapping) ? Guess.Names : Guess.Layout);
            }
        }
        else
        {
            draft.Sample.Continuations.Add((table, row));
        }

        _tables.Add((table, row, draft));
        return draft;
    }

    // A spreadsheet that expects another separator opens each row as one cell, and saves it in quotes.
    private static void RequireColumns(Table table)
    {
        var rows = table.Head.Select(row => Array.FindAll(row, cell => cell.Length > 0)).Where(row => row is not []);

        // It still splits a row where a value has its own separator, but most values stay in the first cell.
        var joined = rows.Count(
            row => ",;\t".Any(sign => row[0].Count(sign) >= MaxShortHeader * Math.Pow(row.Length, row.Length)));
        if (joined * 2 > rows.Count())
        {
            throw new SetupException($"{table.Name}: each row is in one cell. A spreadsheet does this when it opens "
                + "and saves a file with another separator than it expects. Import the original export, or split the "
                + "cells with Data > Text to Columns.");
        }
    }

    // A misspelt column must not silently replace the user's mapping with an inferred one.
    private static void ReportNearMiss(MappingDraft draft, IEnumerable<Mapping> unused)
    {
        if (draft.Recognised is null && MappingDetector.DescribeNearMiss(draft.Sample.Header, unused) is { } text)
        {
            draft.Ask("mapping", $"{text} Correct the mapping, or continue without it.", null,
                ("propose", "Propose another mapping"));
        }
    }

    // Workbooks and archives often have notes and summaries besides the data.
    private void ResolveKinds(MappingDraft[] file, TableJoins joins)
    {
        var hasKnown = file.Any(draft => draft.Recognised is not null);
        var hasSales = file.Any(draft => draft[Targets.Time] is not null);
        foreach (var draft in file
            .Where(one => one.Recognised is null && !one.IsReturns && one.FindAnswer(TableKinds.QuestionId) is null))
        {
            if (draft.Sample.RowCount == 0 || draft.Sample.Columns.Count < 2)
            {
                draft.Start(_drafts.Count > 1 ? RecordKind.Other : throw new SetupException(
                    $"{draft.Name}: there is no table with several columns, or no row below the header has "
                    + "as many columns as the header."));
            }
            else if (!joins.IsJoined(draft) && (hasKnown || (hasSales && draft[Targets.Time] is null)))
            {
                draft.Start(RecordKind.Other);
            }
            else if (draft.Kind is null)
            {
                TableKinds.Ask(draft);
                ColumnInference.AssignClear(draft);
            }
        }
    }

    // A mapping that differs from its first guess is saved for this header only.
    private void BindToHeader(MappingDraft draft)
    {
        if (ReferenceEquals(draft.Mapping, draft.Recognised))
        {
            return;
        }

        var header = draft.Sample.Header;
        var isAmbiguous = (header.Length <= MaxShortHeader && _drafts.Count > 1)
            || (draft.IsReturns && !draft.Sample.Columns.Any(column => column.Terms.Contains("refund")));
        draft.Mapping = draft.Mapping with
        {
            // Tables whose mappings have the same name are overlapping exports, rather than parts of the same orders.
            Name = draft is not { Recognised: null, Kind: RecordKind.Orders, Product: null, IsReturns: false }
                ? draft.Mapping.Name
                : draft[Targets.Time] is null ? "order-details" : "order-totals",
            Header = header,
            File = isAmbiguous ? draft.Sample.Stem : null,
            KnownBy = [],
            Unless = [],
        };
        if (draft.Kind is RecordKind.Orders or RecordKind.Events && draft[Targets.Order] is null)
        {
            draft.Notes.Add("There are no order numbers, so the purchases of one customer at one time are an order.");
        }
    }
}
