using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Proposals;

/// <summary>Gives each layout among the files its mapping, and asks what that leaves open.</summary>
internal sealed class TableDrafts(IReadOnlyList<Mapping> userMappings, Questions questions)
{
    // Different tables often share a header as short as "id,name".
    private const int MaxShortHeader = 3;

    private readonly List<(Table Table, int HeaderRow, MappingDraft Draft)> _tables = [];

    /// <summary>One for each layout. Tables with the same header share that of the first.</summary>
    public List<MappingDraft> All { get; } = [];

    /// <summary>Returns the tables to import, with their drafts.</summary>
    /// <param name="files">The tables of each file.</param>
    /// <exception cref="SetupException">There are none.</exception>
    public (MappedTable Table, MappingDraft Draft)[] Map(IReadOnlyList<IReadOnlyList<Table>> files)
    {
        var byFile = files.Select(file => file.Select(table => Add(table, isAlone: file.Count == 1)).ToArray())
            .ToArray();
        TableKinds.Resolve(byFile);
        foreach (var draft in All.Where(draft => draft.Kind != RecordKind.Other))
        {
            AskAboutNearMiss(draft);
            ColumnAnswers.ApplyColumns(draft, isAlone: All.Count == 1);
            Prefill.Fill(draft);
            ColumnAnswers.ApplyRoles(draft);
        }

        foreach (var draft in All.Where(draft => draft.Kind != RecordKind.Other))
        {
            Prefill.AskForGaps(draft, All);
            if (draft.IsSales)
            {
                Amounts.Resolve(draft, All);
            }

            Words.Resolve(draft);
            draft.AfterReading.Add(() => ColumnAnswers.Review(draft));
        }

        All.ForEach(BindToHeader);
        var read = _tables.Where(one => one.Draft.Kind != RecordKind.Other).ToArray();
        read.LastOrDefault().Draft?.Notes.AddRange(_tables.Except(read)
            .Select(one => $"{one.Table.Name} is not imported. {one.Draft.Mapping.Advice}".TrimEnd()));
        return read is []
            ? throw new SetupException($"{All[0].Name}: " + (All[0].Mapping.Advice ?? "there is no table of orders, "
                + "products, customers, payments or behaviour. If there is, say which with an answer such as "
                + "holds=orders."))
            : [.. read.Select((one, number) => (new MappedTable(one.Table, one.Draft.Mapping, one.HeaderRow, number)
            {
                Notes = one.Table == one.Draft.Sample.Table ? one.Draft.Notes : [],
                Observer = TableSample.Watch([.. one.Draft.Sample.Columns.Where(
                    column => one.Draft.Mapping.IsCommon || one.Draft.GetFields(column).Any(IsWatched))]),
            }, one.Draft))];

        static bool IsWatched(string target) =>
            Words.Fields.Contains(target) || Targets.IsTax(target) || target == Charges.TaxesIncluded;
    }

    private MappingDraft Add(Table table, bool isAlone)
    {
        var rows = table.Head.Select(row => Array.FindAll(row, cell => cell.Length > 0)).Where(row => row is not []);

        // A spreadsheet that expects another separator opens each row as one cell. It still splits a row where a value
        // has its own separator, but most values stay in the first cell.
        if (isAlone && rows.Count(row => ",;\t".Any(
            sign => row[0].Count(sign) >= MaxShortHeader * Math.Pow(row.Length, row.Length))) * 2 > rows.Count())
        {
            throw new SetupException($"{table.Name}: each row is in one cell. A spreadsheet does this when it opens "
                + "and saves a file with another separator than it expects. Import the original export, or split the "
                + "cells with Data > Text to Columns.");
        }

        var found = MappingDetector.Find(table, userMappings, CommonNames.Contains);
        var row = found?.Row ?? TableHeader.Find(table);
        var (header, stem) = (TableHeader.GetNames(table, row), TableSample.GetStem(table));
        var draft = All.Find(other => other.Recognised == found?.Mapping && header.Length > MaxShortHeader
            && other.Sample.Header.SequenceEqual(header) && other.Sample.RowCount > 0
            && TableKinds.MentionsReturns(other.Sample.Stem) == TableKinds.MentionsReturns(stem)
            && (row != TableHeader.None
            || other.Sample.Stem.Where(char.IsLetter).SequenceEqual(stem.Where(char.IsLetter))));
        if (draft is null)
        {
            All.Add(draft = new MappingDraft(new TableSample(table, row), questions));
            draft.Start(RecordKind.Other);
            if (found is { } known)
            {
                draft.Start(known.Mapping);
            }
        }

        _tables.Add((table, row, draft));
        return draft;
    }

    // A misspelt column must not silently replace the user's mapping with a proposed one.
    private void AskAboutNearMiss(MappingDraft draft)
    {
        var unused = userMappings.Except(All.Select(one => one.Recognised).OfType<Mapping>());
        if (draft.Recognised is null && MappingDetector.DescribeNearMiss(draft.Sample.Header, unused) is { } text)
        {
            draft.Ask("mapping", $"{text} Correct the mapping, or continue without it.", null,
                ("propose", "Propose another mapping"));
        }
    }

    // A mapping that is new or was changed is saved for this header only.
    private void BindToHeader(MappingDraft draft)
    {
        var header = draft.Sample.Header;
        draft.IsUnchanged = ReferenceEquals(draft.Mapping, draft.Recognised);
        draft.Mapping = draft.IsUnchanged ? draft.Mapping : draft.Mapping with
        {
            // Tables whose mappings have the same name are overlapping exports, rather than parts of the same orders.
            Name = draft is not { Recognised: null, IsSales: true, HasProducts: false } ? draft.Mapping.Name
                : draft[Targets.Time] is null ? "order-details" : "order-totals",
            Header = header,
            File = (header.Length <= MaxShortHeader && All.Count > 1)
                || (draft.IsReturns && !header.Any(TableKinds.MentionsReturns))
                ? draft.Sample.Stem : null,
            KnownBy = [],
            Unless = [],
        };
    }
}
