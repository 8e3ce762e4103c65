using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Proposals;

/// <summary>Gives every status and every name of an event its meaning, or asks for it.</summary>
internal static class Words
{
    private const string Others = "*";

    private static readonly (string, string)[] _events =
    [
        ("Product Viewed", "Viewed a product"), ("Product Clicked", "Clicked a product"), ("page", "Viewed a page"),
        ("Product Added", "Added to the cart"), ("Product Removed", "Removed from the cart"), ("order", "Bought"),
        ("Product Added to Wishlist", "Added to the wishlist"), ("Product Reviewed", "Rated a product"),
        ("Products Searched", "Searched"), ("Cart Viewed", "Viewed the cart"), ("refund", "Returned"),
        ("Checkout Started", "Started the checkout"), ("none", "Something else, which is not imported"),
    ];

    private static readonly (string, string)[] _states =
    [
        (OrderState.Sale, "A sale"), (OrderState.None, "No sale, such as unpaid or cancelled"),
        (OrderState.Refund, "A sale that was refunded"),
    ];

    /// <summary>The fields whose words decide what a row is.</summary>
    public static string[] Fields { get; } = [Targets.Status, Targets.PaymentStatus, Targets.Type, Targets.Event];

    /// <summary>Returns whether a column has names of behaviour, such as "view" and "cart".</summary>
    public static bool HoldsEvents(SampledColumn column) =>
        new FieldWords(MappingFile.Presets.Single(one => one.Name == "events"), Targets.Event) is var events
        && column.Words.Any(
            word => events.Translate(word) is "Product Viewed" or "Product Added" or "Product Clicked" or "page")
        && column.Filled.Count(word => events.Translate(word) != word) * 2 > column.Filled.Length;

    /// <summary>Returns whether a column tells sales from credit notes, rather than shirts from mugs.</summary>
    public static bool HasTypes(SampledColumn column) =>
        column.Words.Any(new FieldWords(MappingFile.CommonOrders, Targets.Type).Means);

    public static bool HasStatuses(SampledColumn column) => !column.IsNumber && column.Words.Any(word =>
        word != OrderState.None && new FieldWords(MappingFile.CommonOrders, Targets.Status)
            .Translate(word) is OrderState.None or OrderState.Refund);

    /// <summary>Returns whether a column divides the rows into a few groups. An empty cell is a word too.</summary>
    public static bool AreFew(SampledColumn column) => column.Words.Count is > 0 and <= SampledColumn.FewWords
        && (HasStatuses(column) || (!column.IsDate && !column.IsClock && !column.IsEmail
            && (column.Words.Count < column.Values.Length || column.IsFlag)
            && (column.Words.Count > 1 || column.Values.Contains(null))));

    public static void Resolve(MappingDraft draft)
    {
        if (draft.Recognised is null)
        {
            UseCommonWords(draft);
        }

        foreach (var target in Fields.Where(one => draft[one] is not null
            && draft.Kind is RecordKind.Orders or RecordKind.Events))
        {
            Resolve(draft, target, draft[target]!);
        }
    }

    /// <summary>Reads a column as the mark of cancelled or refunded rows. Any value but "no" is a mark.</summary>
    public static void Mark(MappingDraft draft, SampledColumn column, string role)
    {
        var (target, meaning) = role == Targets.Cancelled ? (role, "yes") : (Targets.PaymentStatus, role);
        var state = role == Targets.Cancelled ? OrderState.None : role;
        var statuses = new FieldWords(MappingFile.CommonOrders, Targets.Status);
        var marks = column.Words.Where(word => word != OrderState.None && statuses.Translate(word) == state).ToArray();
        draft.Set(target, column);
        draft.SetWord(target, Others, marks is [] ? meaning : "");
        foreach (var word in marks is []
            ? column.Words.Where(word => RecordValues.ParseFlag(word) == false).Union(["no", "false", "0"]) : marks)
        {
            draft.SetWord(target, word, marks is [] ? "" : meaning);
        }
    }

    private static void UseCommonWords(MappingDraft draft)
    {
        foreach (var (target, words) in MappingFile.Presets.Where(
            one => one is { IsCommon: true, Holds: RecordKind.Orders or RecordKind.Products or RecordKind.Events })
            .SelectMany(one => one.Words).Where(one => one.Key != Targets.Status && draft[one.Key] is not null))
        {
            draft.SetWords(target, draft.Mapping.Words.GetValueOrDefault(target) ?? words);
        }

        if (draft.Kind == RecordKind.Events && draft[Targets.Event] is null)
        {
            draft.SetAlways(Targets.Event, draft.Ask(Targets.Event, "What did the person do in each row?",
                draft.Lacks("rating") ? null : "Product Reviewed", _events) ?? OrderState.None);
        }

        if (draft.IsSales && draft.Lacks(Targets.PaymentStatus, "refunded", Targets.Returned)
            && draft.Match(Targets.PaymentStatus, "isRefunded").FirstOrDefault(one => one.IsFlag && !one.IsNumber)
            is { } flag)
        {
            Mark(draft, flag, OrderState.Refund);
        }

        if (draft.IsSales && draft[Targets.Status] is null && draft.Lacks(Targets.PaymentStatus)
            && draft.Match("paidTime") is [var paid, ..]
            && draft.Orders.Any(rows => rows.All(row => paid.Values[row] is null))
            && draft.Ask("unpaid", $"Some orders have no value in {paid.Name}. Are they sales?", null,
                (OrderState.None, "No, leave them out as unpaid"), (OrderState.Sale, "Yes")) == OrderState.None)
        {
            draft.Set(Targets.Status, paid);
            draft.SetAlways(Targets.Status, "unpaid");
            draft.SetWord(Targets.Status, "unpaid", OrderState.None);
            draft.SetWord(Targets.Status, Others, OrderState.Sale);
        }
    }

    // The rows are read with all answers, because only the last row shows which words there are.
    private static void Resolve(MappingDraft draft, string target, SampledColumn column)
    {
        var (prefix, choices) = target == Targets.Event ? ("event.", _events)
            : draft.IsReturns
            ? ("return.", [(OrderState.Refund, "Refunded"), (OrderState.None, "Not refunded, or not yet")])
            : ("status.", _states);
        var (known, own) = (new FieldWords(draft.Mapping, target), draft.Mapping.Words.GetValueOrDefault(target));
        var given = draft.FindAnswerIds(prefix).Where(word => word != Others || own?.ContainsKey(Others) != true)
            .ToArray();
        foreach (var word in given.Where(word => IsChoice(draft.FindAnswer(prefix + word))))
        {
            draft.SetWord(target, word, draft.FindAnswer(prefix + word)!);
        }

        // The answer about all other words is saved for those of this file, so that a new one is asked.
        draft.AfterReading.Add(() =>
        {
            draft.SetWords(target, own);
            var needsAll = !draft.Mapping.Extract.ContainsKey(target)
                && (draft.Mapping.IsCommon || target is Targets.Status or Targets.PaymentStatus);
            _ = given.Contains(Others) ? draft.TakeAnswer(prefix + Others) : null;
            foreach (var word in column.Words.DistinctBy(FieldWords.Normalise))
            {
                var id = Array.Find(given, one => FieldWords.Normalise(one) == FieldWords.Normalise(word))
                    ?? (needsAll && known.Translate(word) is { } meaning && !IsChoice(meaning)
                    ? (given.Contains(Others) ? Others : word) : null);
                if (id is not null && draft.Ask(prefix + id, $"What does '{word}' in the column {column.Name} mean?",
                    null, choices) is { } answer)
                {
                    draft.SetWord(target, word, answer);
                }
            }
        });

        bool IsChoice(string? meaning) => choices.Any(choice => choice.Item1 == meaning);
    }

    private static bool Means(this FieldWords words, string word) =>
        words.Translate(word) is OrderState.Sale or OrderState.None or OrderState.Refund;
}
