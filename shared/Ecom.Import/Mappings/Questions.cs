namespace Ecom.Import.Mappings;

/// <summary>The answers from the options, and the questions that they leave open.</summary>
/// <param name="answers">Answers by id. An id without a file name applies to all files.</param>
internal sealed class Questions(IReadOnlyDictionary<string, string> answers)
{
    private const string Withdraw = "withdraw";

    /// <summary>A name that is typed as it is shown may have its accents composed in another way.</summary>
    public static StringComparer Alike => StringComparer.InvariantCultureIgnoreCase;

    public Dictionary<string, string> Answers { get; } =
        answers.Where(one => one.Value != Withdraw).DistinctBy(one => one.Key, Alike).ToDictionary(Alike);

    /// <summary>The ids whose answers take effect.</summary>
    public HashSet<string> Used { get; } = new(Alike);

    /// <summary>The questions that have no valid answer.</summary>
    public List<FormatPrompt> Open { get; } = [];

    public TableQuestions About(string table) => new(this, table);

    public void Add(params IEnumerable<FormatPrompt> questions) =>
        Open.AddRange([.. questions.ExceptBy(Open.Select(open => open.Id), question => question.Id)]);

    /// <summary>Opens a question for each answer that has had no effect.</summary>
    public void RefuseUnused()
    {
        foreach (var (id, answer) in Answers.Where(one => !Used.Contains(one.Key)))
        {
            var text = $"The answer {id}={answer} cannot take effect. The files have no such question, column or word, "
                + "or another answer overrules it.";
            Add(FormatPrompt.Create(id, text, (Withdraw, "Take the answer back")) with { Suggested = Withdraw });
        }
    }

    /// <exception cref="SetupException">Questions are unanswered. The message says how to answer them.</exception>
    public void RequireAnswers()
    {
        if (Open.Count > 0)
        {
            var message = string.Join('\n', Open.Select(question => question.Describe()));
            var shortcut = Open.Count(one => one.Id.Contains(":status.", StringComparison.Ordinal)) > 1
                ? "\nAnswer the statuses that are no sales, and say --answer 'status.*=sale' for the others." : "";
            throw new SetupException(message + shortcut) { Prompts = [.. Open] };
        }
    }
}

/// <summary>The questions about one file or table. Their ids are given without its name.</summary>
internal sealed class TableQuestions(Questions all, string table)
{
    /// <summary>The ids of the questions that have no valid answer.</summary>
    public IEnumerable<string> OpenIds => WithoutPrefix(all.Open.Select(question => question.Id), GetId(""));

    private IEnumerable<string> AnswerIds => all.Answers.Keys;

    /// <summary>Returns the id that applies to this table alone.</summary>
    public string GetId(string id) => $"{table}:{id}";

    /// <summary>Returns an answer that was already given; null if there is none.</summary>
    public string? Find(string id) => all.Answers.GetValueOrDefault(GetId(id)) ?? all.Answers.GetValueOrDefault(id);

    public bool IsAnswered(string id) => Find(id) is not null;

    /// <summary>Returns whether an answer names this table, rather than applying to all.</summary>
    public bool HasOwnAnswer(string id) => all.Answers.ContainsKey(GetId(id));

    /// <summary>Returns what follows a prefix in the ids of the answers.</summary>
    public string[] FindIds(string prefix) =>
        [.. WithoutPrefix(AnswerIds, GetId(prefix)).Union(WithoutPrefix(AnswerIds, prefix), Questions.Alike)];

    /// <summary>Returns an answer that takes effect; null if there is none.</summary>
    public string? Take(string id)
    {
        all.Used.UnionWith([GetId(id), id]);
        return Find(id);
    }

    /// <summary>Returns the answer to a question. While it is open, the suggestion stands in for it.</summary>
    public string? Ask(string id, string text, (string Choice, string Label)[] choices, string? suggested = null) =>
        Ask(FormatPrompt.Create(id, text, choices) with { Suggested = suggested }) ?? suggested;

    /// <summary>Returns the answer to a question; null if it stays open.</summary>
    public string? Ask(FormatPrompt question)
    {
        var given = Take(question.Id);
        var choice = question.Choices.FirstOrDefault(one => Questions.Alike.Equals(one, given));
        if (choice is null)
        {
            var objection = given is null ? "" : $"'{given}' is not one of the choices. ";
            Add(question with { Text = objection + question.Text });
        }

        return choice;
    }

    /// <summary>Opens a question, whatever its answer is.</summary>
    public void Add(FormatPrompt question) => all.Add(WithTable(question));

    public FormatPrompt WithTable(FormatPrompt question) =>
        question with { Id = GetId(question.Id), Text = $"{table}: {question.Text}" };

    private static IEnumerable<string> WithoutPrefix(IEnumerable<string> ids, string prefix) =>
        ids.Where(id => id.StartsWith(prefix, StringComparison.Ordinal)).Select(id => id[prefix.Length..]);
}
