using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Products;
using Ecom.Import.Proofs;
using Ecom.Import.Proposals;
using Ecom.Import.Tables;

namespace Ecom.Import.Reading;

/// <summary>Reads a shop's files into rows, then records, then orders and events.</summary>
/// <param name="options">The user's options for reading the files.</param>
public sealed class HistoryReader(ReadOptions options) : IDisposable
{
    private const int MaxRecordsInMemory = 50_000;
    private const int RowsPerReport = 500_000;

    private readonly RejectedRows _rejected = new();
    private readonly Questions _questions = new(options.Answers);
    private IReadOnlyList<MappedTable> _tables = [];
    private List<MappingDraft> _drafts = [];
    private DiskSort<Record>? _records;

    /// <summary>How each table is read. It is also set when reading fails with open questions.</summary>
    public IReadOnlyList<MappingProposal> Proposals => _drafts.ConvertAll(ColumnStep.Propose);

    /// <summary>The mappings to save, including the answers so far.</summary>
    public IReadOnlyList<Mapping> Mappings => [.. _drafts.Select(draft => draft.Mapping).Distinct()];

    /// <summary>Whether the user has said which store the orders come from.</summary>
    public bool KnowsStore => _tables.Any(table => _questions.About(table.Table.Name).IsAnswered(Stores.AnswerId));

    /// <summary>The questions that must be answered before the reading may be imported.</summary>
    public IReadOnlyList<FormatPrompt> OpenQuestions => _questions.Open;

    /// <summary>
    /// Reads some files and resolves their formats. The suggestions stand in for <see cref="OpenQuestions"/>, so that
    /// the user sees what accepting them leads to.
    /// </summary>
    /// <param name="files">The files.</param>
    /// <param name="userMappings">The user's mappings.</param>
    /// <param name="progress">Receives the number of rows read.</param>
    /// <param name="getShift">Returns what is added to every time, once the rows have been read.</param>
    /// <param name="now">The time for records without one.</param>
    /// <exception cref="SetupException">A file cannot be read, or not without answers.</exception>
    public History Preview(
        IReadOnlyList<ByteSource> files, IReadOnlyList<Mapping> userMappings, Action<int> progress,
        Func<TimeSpan> getShift, DateTimeOffset now)
    {
        try
        {
            Read(files, userMappings, progress);
            return Build(getShift(), now);
        }
        catch (SetupException)
        {
            _questions.RequireAnswers();
            throw;
        }
    }

    /// <summary>Returns the latest time in the records.</summary>
    public DateTimeOffset? FindLast() =>
        _records!.Sorted().Max(record => record.IsRejected ? null : record.Time(Targets.Time));

    public void Dispose() => _records?.Dispose();

    /// <exception cref="SetupException">Questions are open. The message says how to answer them.</exception>
    public void RequireAnswers() => _questions.RequireAnswers();

    /// <summary>Returns the tables of a file without reading their rows.</summary>
    public IReadOnlyList<Table> Open(ByteSource file)
    {
        var questions = _questions.About(file.Name);
        try
        {
            return TableFile.Open(
                file, new(questions.Take(TextEncoding.QuestionId), questions.Take(TextTable.QuestionId)));
        }
        catch (SetupException unknown) when (unknown.Prompts is [var question])
        {
            questions.Add(question);
            RequireAnswers();
            throw;
        }
    }

    private void Read(IReadOnlyList<ByteSource> files, IReadOnlyList<Mapping> userMappings, Action<int> progress)
    {
        var drafts = new TableDrafts(userMappings, _questions);
        _drafts = drafts.All;
        var mapped = drafts.Map([.. files.Select(Open)]);
        _tables = Array.ConvertAll(mapped, one => one.Table);
        _records = new(Record.Compare, (to, record) => record.Write(to), from => Record.Read(from, _tables),
            MaxRecordsInMemory)
        {
            GetSize = record => record.Size,
        };
        var formats = Array.ConvertAll(mapped, one =>
            new TableFormats(one.Table, one.Draft, options, _questions.About(one.Table.Table.Name)));
        TableFormats.ResolveIds(formats);
        foreach (var table in _tables)
        {
            foreach (var record in table.Read((line, reason) => _rejected.Add(table.Number, line, reason)))
            {
                _records.Add(record);
                if (_records.Count % RowsPerReport == 0)
                {
                    progress(_records.Count);
                }
            }
        }

        if (_tables.All(table => table.Rows == 0))
        {
            throw new SetupException($"{_tables[0].Table.Name}: there are no rows below the header.");
        }

        Array.ForEach(formats, format => format.Resolve());
        _drafts.ForEach(draft => draft.AfterReading.ForEach(step => step()));
        if (_records.Count == 0 && _tables.FirstOrDefault(table => table.LeftOut.Count > 0) is { } unused)
        {
            throw new SetupException($"{unused.Table.Name}: no row has an event that is imported, only such as "
                + $"'{unused.LeftOut.Keys.First()}'. A mapping (--map) says what the names mean.");
        }
    }

    private History Build(TimeSpan shift, DateTimeOffset now)
    {
        foreach (var table in _tables)
        {
            table.IsProvisional = OpenQuestions.Count > 0;
        }

        var history = History.Create(_records!.Sorted(), _tables, _rejected,
            new Catalogue { FindStored = options.FindProduct }, shift, now);
        history.Proof = ImportProof.Create(history, _drafts);

        // An answer to an open question may change the reading, and with it the warnings and the use of other answers.
        if (OpenQuestions is [])
        {
            _questions.Add(history.Proof?.Warnings ?? []);
            _questions.RefuseUnused();
        }

        return history;
    }
}
