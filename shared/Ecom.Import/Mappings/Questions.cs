namespace Ecom.Import.Mappings;

/// <summary>An ambiguity in a file that the user must resolve.</summary>
/// <param name="Text">The prompt, with an example of an ambiguous value.</param>
/// <param name="Option">The command option that resolves it.</param>
/// <param name="Choices">The allowed answers.</param>
public sealed record FormatPrompt(string Text, string Option, IReadOnlyList<string> Choices)
{
    public const string AnswerOption = "--answer";

    /// <summary>The key of the answer in <see cref="ReadOptions.Answers"/>, such as "orders.csv:dates".</summary>
    public string Id { get; init; } = Option.TrimStart('-');

    /// <summary>The most likely choice; null if there is none. Nothing is imported with it until it is given.</summary>
    public string? Suggested { get; init; }

    /// <summary>Display texts by choice. A choice without one is displayed as it is.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>();

    /// <summary>Creates a question that has no command option of its own.</summary>
    public static FormatPrompt Create(string id, string text, params (string Choice, string Label)[] choices) =>
        new(text, AnswerOption, [.. choices.Select(one => one.Choice).Distinct()])
        {
            Id = id,
            Labels = choices.DistinctBy(one => one.Choice).ToDictionary(),
        };
}

/// <summary>Answers questions from the options, and collects the unanswered ones.</summary>
public sealed class Questions
{
    private const string Withdraw = "withdraw";
    private const int MaxShownChoices = 24;

    // A name that is typed as it is shown may have its accents composed in another way.
    private static readonly StringComparer _alike = StringComparer.InvariantCultureIgnoreCase;

    private readonly Dictionary<string, string> _answers;
    private readonly HashSet<string> _used = new(_alike);
    private readonly List<FormatPrompt> _open = [];

    /// <param name="answers">Answers by id. An id without a file name applies to all files.</param>
    public Questions(IReadOnlyDictionary<string, string> answers) =>
        _answers = answers.Where(one => one.Value != Withdraw).DistinctBy(one => one.Key, _alike).ToDictionary(_alike);

    /// <summary>The questions that have no valid answer.</summary>
    public IReadOnlyList<FormatPrompt> Open => _open;

    public static bool AreAlike(string? one, string? other) => _alike.Equals(one, other);

    /// <summary>Returns the id of a question about one table.</summary>
    public static string GetId(string table, string id) => $"{table}:{id}";

    /// <summary>Returns an answer that was already given; null if there is none.</summary>
    public string? Find(string table, string id) =>
        _answers.GetValueOrDefault(GetId(table, id)) ?? _answers.GetValueOrDefault(id);

    /// <summary>Returns an answer that takes effect; null if there is none.</summary>
    public string? Take(string table, string id)
    {
        _used.UnionWith([GetId(table, id), id]);
        return Find(table, id);
    }

    /// <summary>Returns what follows a prefix in the ids of the answers about a table.</summary>
    public string[] FindIds(string table, string prefix) =>
    [
        .. (from start in (string[])[GetId(table, prefix), prefix]
            from id in _answers.Keys
            where id.StartsWith(start, StringComparison.Ordinal)
            select id[start.Length..]).Distinct(_alike),
    ];

    /// <summary>Returns the answer to a question about a table; null if it stays open.</summary>
    public string? Ask(string table, FormatPrompt question)
    {
        var given = Take(table, question.Id);
        if (question.Choices.FirstOrDefault(one => AreAlike(one, given)) is { } choice)
        {
            return choice;
        }

        Add(table, question
            with { Text = (given is null ? "" : $"'{given}' is not one of the choices. ") + question.Text });
        return null;
    }

    /// <summary>Opens a question about a table, whatever its answer is.</summary>
    public void Add(string table, FormatPrompt question) =>
        Add([question with { Id = GetId(table, question.Id), Text = $"{table}: {question.Text}" }]);

    public void Add(IEnumerable<FormatPrompt> questions) =>
        _open.AddRange([.. questions.ExceptBy(_open.Select(open => open.Id), question => question.Id)]);

    /// <summary>Opens a question for each answer that has had no effect.</summary>
    public void RefuseUnused() => Add(
        from answer in _answers
        where !_used.Contains(answer.Key)
        select FormatPrompt.Create(
            answer.Key,
            $"The answer {answer.Key}={answer.Value} cannot take effect. The files have no such question, column "
                + "or word, or another answer overrules it.",
            (Withdraw, "Take the answer back")) with { Suggested = Withdraw });

    /// <exception cref="SetupException">Questions are unanswered. The message says how to answer them.</exception>
    public void RequireAnswers()
    {
        if (_open.Count > 0)
        {
            var shortcut = _open.Count(one => one.Id.Contains(":status.", StringComparison.Ordinal)) > 1
                ? "\nAnswer the statuses that are no sales, and say --answer 'status.*=sale' for the others." : "";
            throw new SetupException(string.Join('\n', _open.Select(Describe)) + shortcut) { Prompts = [.. _open] };
        }
    }

    /// <summary>Returns a question with its choices and the option that answers it.</summary>
    public static string Describe(FormatPrompt question)
    {
        if (question.Option != FormatPrompt.AnswerOption)
        {
            return $"{question.Text} Say {question.Option} {string.Join(" or ", question.Choices)}.";
        }

        // The user pastes this into a shell, and it contains text from the file.
        var answer = $"{question.Id}={question.Suggested ?? (question.Choices is [var only] ? only : "CHOICE")}"
            .Replace("'", @"'\''", StringComparison.Ordinal);
        var choices = question.Choices.Select(choice => question.Labels.GetValueOrDefault(choice, choice) is var label
            && label.StartsWith(choice, StringComparison.Ordinal) ? label : $"{choice}: {label}");
        choices = question.Choices.Count <= MaxShownChoices + 2 ? choices
            : [.. choices.Take(MaxShownChoices), "…", choices.Last()];
        return $"{question.Text}\n    {string.Join("\n    ", choices)}\n  Say {question.Option} '{answer}'.";
    }
}
