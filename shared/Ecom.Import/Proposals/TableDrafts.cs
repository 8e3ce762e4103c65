using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Proposals;

/// <summary>Gives each layout among the files its mapping, and asks what that leaves open.</summary>
internal sealed class TableDrafts(IReadOnlyList<Mapping> userMappings, Questions questions)
{
    // Different tables often share a header as short as "id,name".
    private const int MaxShortHeader = 3;

    private const string NothingToImport = "there is no table of orders, products, customers, payments or behaviour. "
        + "If there is, say which with an answer such as holds=orders.";

    private readonly List<(Table Table, int HeaderRow, MappingDraft Draft)> _tables = [];

    /// <summary>One for each layout. Tables with the same header share that of the first.</summary>
    public List<MappingDraft> All { get; } = [];

    /// <summary>Returns the tables to import, with their drafts.</summary>
    /// <param name="files">The tables of each file.</param>
    /// <exception cref="SetupException">There are none.</exception>
    public (MappedTable Table, MappingDraft Draft)[] Map(IReadOnlyList<IReadOnlyList<Table>> files)
    {
        TableKinds.Resolve([.. files.Select(file => file.Select(one => Add(one, isAlone: file.Count == 1)).ToArray())]);
        var imported = All.FindAll(draft => draft.Kind != RecordKind.Other);
        imported.ForEach(AssignColumns);
        imported.ForEach(AskForTheRest);
        All.ForEach(BindToHeader);
        var read = _tables.Where(one => one.Draft.Kind != RecordKind.Other).ToArray();
        if (read is [])
        {
            throw new SetupException($"{All[0].Name}: {All[0].Mapping.Advice ?? NothingToImport}");
        }

        read[^1].Draft.Notes.AddRange(_tables.Except(read)
            .Select(one => $"{one.Table.Name} is not imported. {one.Draft.Mapping.Advice}".TrimEnd()));
        return [.. read.Select((one, number) => (ToMapped(one.Table, one.HeaderRow, one.Draft, number), one.Draft))];
    }

    private void AssignColumns(MappingDraft draft)
    {
        AskAboutNearMiss(draft);
        foreach (var target in draft.Questions.FindIds(MappingProposal.GetQuestionId("")))
        {
            ColumnAnswers.ApplyColumn(draft, target, isAlone: All.Count == 1);
        }

        Prefill.Fill(draft);
        ColumnAnswers.ApplyRoles(draft);
    }

    private void AskForTheRest(MappingDraft draft)
    {
        new MissingColumns(draft, All).Resolve();
        if (draft.IsSales)
        {
            Amounts.Resolve(draft, All);
        }

        Prefill.FillEmpty(draft);
        Words.Resolve(draft);
        draft.AfterReading.Add(() => ColumnAnswers.Review(draft));
    }

    private static MappedTable ToMapped(Table table, int headerRow, MappingDraft draft, int number)
    {
        var watched = draft.Sample.Columns.Where(one => draft.Mapping.IsCommon || draft.GetFields(one).Any(IsAsked));
        return new(table, draft.Mapping, headerRow, number)
        {
            Notes = table == draft.Sample.Table ? draft.Notes : [],
            Observer = TableSample.Watch([.. watched]),
        };

        static bool IsAsked(string target) =>
            Words.Fields.Contains(target) || Targets.IsTax(target) || target == Charges.TaxesIncluded;
    }

    // A spreadsheet that expects another separator opens each row as one cell. It still splits a row where a value has
    // its own separator, but most values stay in the first cell.
    private static bool HasRowsInOneCell(Table table)
    {
        var rows = table.Head.Select(row => Array.FindAll(row, cell => cell.Length > 0)).Where(row => row is not []);
        return rows.Count(IsUnsplit) * 2 > rows.Count();

        static bool IsUnsplit(string[] row) =>
            ",;\t".Any(sign => row[0].Count(sign) >= MaxShortHeader * Math.Pow(row.Length, row.Length));
    }

    // Without a header, only the names of the files tell their layouts apart.
    private static bool HasLayout(TableSample sample, Table table, int headerRow)
    {
        var (header, stem) = (TableHeader.GetNames(table, headerRow), TableSample.GetStem(table));
        var hasSameName = sample.Stem.Where(char.IsLetter).SequenceEqual(stem.Where(char.IsLetter));
        return header.Length > MaxShortHeader && sample.Header.SequenceEqual(header) && sample.RowCount > 0
            && TableKinds.MentionsReturns(sample.Stem) == TableKinds.MentionsReturns(stem)
            && (headerRow != TableHeader.None || hasSameName);
    }

    private MappingDraft Add(Table table, bool isAlone)
    {
        if (isAlone && HasRowsInOneCell(table))
        {
            throw new SetupException($"{table.Name}: each row is in one cell. A spreadsheet does this when it opens "
                + "and saves a file with another separator than it expects. Import the original export, or split the "
                + "cells with Data > Text to Columns.");
        }

        var found = MappingDetector.Find(table, userMappings, CommonNames.Contains);
        var row = found?.Row ?? TableHeader.Find(table);
        var draft = All.Find(other => other.Recognised == found?.Mapping && HasLayout(other.Sample, table, row));
        if (draft is null)
        {
            All.Add(draft = new MappingDraft(new TableSample(table, row), questions.About(table.Name)));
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
            draft.Questions.Ask("mapping", $"{text} Correct the mapping, or continue without it.",
                [("propose", "Propose another mapping")]);
        }
    }

    // A mapping that is new or was changed is saved for this header only.
    private void BindToHeader(MappingDraft draft)
    {
        var header = draft.Sample.Header;
        var needsFileName = (header.Length <= MaxShortHeader && All.Count > 1)
            || (draft.IsReturns && !header.Any(TableKinds.MentionsReturns));
        draft.IsUnchanged = ReferenceEquals(draft.Mapping, draft.Recognised);
        draft.Mapping = draft.IsUnchanged ? draft.Mapping : draft.Mapping with
        {
            // Tables whose mappings have the same name are overlapping exports, rather than parts of the same orders.
            Name = draft is not { Recognised: null, IsSales: true, HasProducts: false } ? draft.Mapping.Name
                : draft[Targets.Time] is null ? "order-details" : "order-totals",
            Header = header,
            File = needsFileName ? draft.Sample.Stem : null,
            KnownBy = [],
            Unless = [],
        };
    }
}
