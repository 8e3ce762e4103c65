using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>The mapping of one table, as its preset or its columns' names start it and the answers change it.</summary>
internal sealed class MappingDraft(TableSample sample, TableQuestions questions)
{
    public const string None = MappingProposal.NoColumn;

    private readonly Dictionary<string, SampledColumn[]> _assigned = [];
    private readonly HashSet<string> _settled = [];

    public TableSample Sample => sample;

    public TableQuestions Questions => questions;

    public string Name => sample.Table.Name;

    public Mapping Mapping { get; set; } = null!;

    public RecordKind Kind => Mapping.Holds;

    /// <summary>The preset or user's mapping that recognised the table; null if none did.</summary>
    public Mapping? Recognised { get; private set; }

    /// <summary>Whether the table is read as <see cref="Recognised"/> says, without any change.</summary>
    public bool IsUnchanged { get; set; }

    public bool IsPreset => MappingFile.Presets.Contains(Recognised);

    /// <summary>The columns by which the preset is known, and which the table lacks.</summary>
    public string[] LostColumns => IsPreset ? MappingDetector.FindMissing(Recognised!, sample.Header) : [];

    /// <summary>Whether the rows are returns of orders that other tables hold.</summary>
    public bool IsReturns => Mapping.Always.ContainsKey(Targets.IsReturn);

    public bool IsSales => Kind == RecordKind.Orders && !IsReturns;

    /// <summary>A column of discounts that is not read, because the amounts are already reduced.</summary>
    public SampledColumn? IncludedDiscount { get; set; }

    public List<string> Notes { get; } = [];

    /// <summary>What can only be decided or asked once all rows have been read.</summary>
    public List<Action> AfterReading { get; } = [];

    /// <summary>Questions about what contradicts the reading. They are asked after all others.</summary>
    public List<FormatPrompt> Warnings { get; } = [];

    /// <summary>The columns that no field reads, and that are not known to change nothing.</summary>
    public IEnumerable<SampledColumn> Unused
    {
        get
        {
            // A date that is part of the order number can still be the date.
            var parts = Used.SelectMany(one => one.Parts.Where(part => !part.IsDate || one != this[Targets.Order]));
            string[] explained = [.. Mapping.Ignore ?? [], .. Mapping.Packed?.In.Names ?? []];
            return sample.Columns.Except(Used.Concat(parts)).ExceptBy(explained, column => column.Name);
        }
    }

    /// <summary>The column that identifies products, by id or else by name.</summary>
    public SampledColumn? Product => this[Targets.Product] ?? this[Targets.Name];

    /// <summary>Whether a row holds all lines of an order.</summary>
    public bool IsPacked => Mapping.Packed is not null;

    public bool HasProducts => Product is not null || IsPacked;

    public bool HasRowPerLine => Product is not null && !IsPacked;

    public bool HasPackedPrices => Mapping.Packed?.Line?.Contains("{price}") == true;

    /// <summary>Whether any sampled order has several rows.</summary>
    public bool HasBaskets => Orders.Length < sample.RowCount;

    /// <summary>The sampled rows of each order.</summary>
    public int[][] Orders
    {
        get
        {
            var buyer = HasRowPerLine ? Find(Targets.Customer, Targets.Email) : null;
            var key = this[Targets.Order]
                ?? (this[Targets.Time] is { } time && buyer is not null ? SampledColumn.Join(buyer, time) : null);
            return [.. Enumerable.Range(0, sample.RowCount).GroupBy(row => (object?)key?.Values[row] ?? row)
                .Select(rows => rows.ToArray())];
        }
    }

    /// <summary>The columns of the table, and those that join some of them.</summary>
    public IEnumerable<SampledColumn> AllColumns => sample.Columns.Union(Used);

    private IEnumerable<SampledColumn> Used => _assigned.Values.SelectMany(columns => columns);

    /// <summary>The first column of a field, preferably one with values; null if it has none.</summary>
    public SampledColumn? this[string target] =>
        _assigned.GetValueOrDefault(target)?.OrderBy(column => column.Words.Count == 0).FirstOrDefault();

    /// <summary>Starts from a mapping that recognised the table.</summary>
    public void Start(Mapping mapping)
    {
        (Mapping, Recognised) = (mapping, mapping);
        var table = new MappedTable(sample.Table, mapping, sample.HeaderRow, 0);
        foreach (var target in table.Fields.Where(mapping.Fields.ContainsKey))
        {
            _assigned[target] =
                [.. table.GetSources(target).SelectMany(index => sample.Columns.Where(one => one.Index == index))];
        }
    }

    /// <summary>Starts from an empty mapping. The name is the source of message ids, so it must never change.</summary>
    public void Start(RecordKind kind, string? name = null)
    {
        name ??= kind.ToString().ToLowerInvariant();
        Mapping = new Mapping
        {
            Name = name, Source = name, Title = $"{name}, by common names of columns", Holds = kind, IsCommon = true,
            Fields = new Dictionary<string, Columns>(), Ignore = [],
            Fees = kind == RecordKind.Orders ? MappingFile.CommonOrders.Fees : null,
        };
        Recognised = null;
        _assigned.Clear();
    }

    /// <summary>Returns the first column that any of some fields has.</summary>
    public SampledColumn? Find(params string[] targets) =>
        targets.Select(one => this[one]).FirstOrDefault(one => one is not null);

    /// <summary>Returns the fields that read a column.</summary>
    public string[] GetFields(SampledColumn column) =>
    [
        .. from assigned in _assigned
           where assigned.Value.Any(one => one.Name == column.Name || one.Parts.Contains(column))
           select assigned.Key,
    ];

    /// <summary>Returns whether fields have no column, and the owner has not decided that.</summary>
    public bool Lacks(params string[] targets) => targets.All(target => this[target] is null && !IsSettled(target));

    public bool IsSettled(string target) => _settled.Contains(target);

    /// <summary>Returns the unused columns that have a common name of a field and fit it, the best first.</summary>
    public SampledColumn[] Match(string target, string? names = null) =>
    [
        .. from column in Unused
           let rank = column.Rank(names ?? target, Kind)
           where rank is not null && (column.Fits(target) || target == Targets.Quantity)
               && (column.Words.Count > 0 || Targets.IsAmount(target))
           orderby column.Words.Count == 0 || !column.Fits(target) || column.IsRounded, rank
           select column,
    ];

    /// <summary>Returns the first of <see cref="Match"/>; null if there is none.</summary>
    public SampledColumn? MatchBest(string target, string? names = null) => Match(target, names).FirstOrDefault();

    /// <summary>Assigns a column to a field that has none.</summary>
    public void Fill(string target, params SampledColumn?[] columns)
    {
        if (Lacks(target))
        {
            Set(target, columns);
        }
    }

    /// <summary>Assigns the column that the owner has chosen, or none.</summary>
    public void Settle(string target, SampledColumn? column)
    {
        Set(target);
        Move(column, target);
        _settled.Add(target);
    }

    /// <summary>Assigns a column to a field, and takes it from other amounts.</summary>
    public void Move(SampledColumn? column, string target)
    {
        foreach (var other in column is null ? [] : GetFields(column).Where(Targets.IsAmount).Union([target]))
        {
            Set(other, other == target ? column : null);
        }
    }

    /// <summary>Assigns columns to a field, of which the first with a value counts. None removes the field.</summary>
    public void Set(string target, params SampledColumn?[] columns)
    {
        SampledColumn[] chosen = [.. columns.OfType<SampledColumn>()];
        var names = Array.ConvertAll(chosen, one => one.Name);
        if (names.SequenceEqual(_assigned.GetValueOrDefault(target, []).Select(one => one.Name)))
        {
            return;
        }

        _assigned[target] = chosen;
        var isInCents = Targets.IsMoney(target)
            && names is [var first, ..] && first.EndsWith("cents", StringComparison.OrdinalIgnoreCase);
        Mapping = Mapping with
        {
            Fields = With(Mapping.Fields, target, new(names), names is not []),
            Scale = With(Mapping.Scale, target, 0.01m, isInCents),
        };
    }

    public void Scale(string target, decimal factor) =>
        Mapping = Mapping with { Scale = With(Mapping.Scale, target, factor) };

    public void SetAlways(string target, string value) =>
        Mapping = Mapping with { Always = With(Mapping.Always, target, value) };

    public void SetWords(string target, IReadOnlyDictionary<string, string>? words) =>
        Mapping = Mapping with { Words = With(Mapping.Words, target, words!, words is not null) };

    public void SetWord(string target, string word, string meaning) =>
        SetWords(target, With(Mapping.Words.GetValueOrDefault(target)?.ToArray() ?? [], word, meaning));

    /// <summary>Records that columns change no figure.</summary>
    public void Ignore(params IEnumerable<SampledColumn?> columns)
    {
        var names = columns.OfType<SampledColumn>().Select(one => one.Name);
        Mapping = Mapping.Ignore is null ? Mapping : Mapping with { Ignore = [.. Mapping.Ignore.Union(names)] };
    }

    /// <summary>Records whether the mapping leaves a question to the owner.</summary>
    public void SetOpen(string id, bool isOpen)
    {
        if (isOpen != IsOpen(id))
        {
            string[] ids = isOpen ? [.. Mapping.Ask ?? [], id] : [.. Mapping.Ask!.Except([id])];
            Mapping = Mapping with { Ask = ids is [] ? null : ids };
        }
    }

    public bool IsOpen(string id) => Mapping.Ask?.Contains(id) == true;

    public decimal Units(int row) => this[Targets.Quantity]?.Numbers[row] ?? 1;

    /// <summary>Returns whether an order has different amounts in its rows. Negative ones are refunds.</summary>
    public bool Varies(SampledColumn column) =>
        Orders.Any(rows => rows.Select(row => column.Numbers[row]).Where(one => one > 0).Distinct().Skip(1).Any());

    /// <summary>Returns the columns that a field can be read from, the likely ones first.</summary>
    public IEnumerable<SampledColumn> GetChoices(string target) => AllColumns
        .Where(column => column == this[target] || (column.Words.Count > 0 && column.Fits(target)))
        .OrderBy(column => !column.Is(target));

    /// <summary>Whether the owner has yet to choose a column, which may settle further questions.</summary>
    public bool AwaitsColumn => questions.OpenIds.Any(
        id => id == Amounts.AmountId || id.StartsWith(MappingProposal.GetQuestionId(""), StringComparison.Ordinal));

    /// <summary>Returns the answer, or else what the file states. Without either, it is asked if it matters.</summary>
    public string? Decide(string id, string? stated, string text, (string, string)[] choices, Func<bool> matters)
    {
        var value = questions.IsAnswered(id) ? questions.Ask(id, text, choices) : IsOpen(id) ? stated : null;
        SetOpen(id, IsOpen(id) && value is null);
        AfterReading.Add(() =>
        {
            if (IsOpen(id) && !AwaitsColumn && matters())
            {
                questions.Ask(id, text, choices);
            }
        });
        return value;
    }

    /// <summary>Asks which of some columns holds a field, and returns it.</summary>
    public SampledColumn? AskColumn(
        string id, string text, IEnumerable<SampledColumn> columns, SampledColumn? suggested = null) =>
        sample.Find(questions.Ask(id, text, ToChoices(columns.OrderBy(one => one != suggested)), suggested?.Name));

    /// <summary>Adds a warning, unless it is answered or was added before. It never suggests an answer.</summary>
    public void Warn(string id, string text, params (string Choice, string Label)[] choices)
    {
        var question = questions.WithTable(FormatPrompt.Create(id, text, choices));
        if (!question.Choices.Contains(questions.Take(id), StringComparer.OrdinalIgnoreCase)
            && !Warnings.Exists(other => other.Id == question.Id))
        {
            Warnings.Add(question);
        }
    }

    public static (string, string)[] ToChoices(IEnumerable<SampledColumn> columns) =>
        [.. columns.Select(one => (one.Name, $"{one}")), (None, "None of them")];

    private static Dictionary<string, T> With<T>(
        IEnumerable<KeyValuePair<string, T>> map, string key, T value, bool isPresent = true) =>
        map.Where(one => one.Key != key).Concat(isPresent ? [KeyValuePair.Create(key, value)] : []).ToDictionary();
}
