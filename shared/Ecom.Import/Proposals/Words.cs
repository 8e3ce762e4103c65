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

    private static readonly (string, string)[] _returns =
        [(OrderState.Refund, "Refunded"), (OrderState.None, "Not refunded, or not yet")];

    /// <summary>The fields whose words decide what a row is.</summary>
    public static string[] Fields { get; } = [Targets.Status, Targets.PaymentStatus, Targets.Type, Targets.Event];

    /// <summary>Returns whether a column has names of behaviour, such as "view" and "cart".</summary>
    public static bool HoldsEvents(SampledColumn column)
    {
        var events = new FieldWords(MappingFile.Presets.Single(one => one.Name == "events"), Targets.Event);
        var meanings = column.Words.Select(events.Translate);
        return meanings.Any(one => one is "Product Viewed" or "Product Added" or "Product Clicked" or "page")
            && column.Filled.Count(word => events.Translate(word) != word) * 2 > column.Filled.Length;
    }

    /// <summary>Returns whether a column tells sales from credit notes, rather than shirts from mugs.</summary>
    public static bool HasTypes(SampledColumn column) => column.Words
        .Select(new FieldWords(MappingFile.CommonOrders, Targets.Type).Translate)
        .Any(type => type is OrderState.Sale or OrderState.None or OrderState.Refund);

    public static bool HasStatuses(SampledColumn column) =>
        !column.IsNumber && FindStatuses(column, OrderState.None, OrderState.Refund) is not [];

    /// <summary>Returns whether a column divides the rows into a few groups. An empty cell is a word too.</summary>
    public static bool AreFew(SampledColumn column)
    {
        var repeats = column.Words.Count < column.Values.Length || column.IsFlag;
        var varies = column.Words.Count > 1 || column.Values.Contains(null);
        return column.Words.Count is > 0 and <= SampledColumn.FewWords
            && (HasStatuses(column) || (repeats && varies && !column.IsDate && !column.IsClock && !column.IsEmail));
    }

    public static void Resolve(MappingDraft draft)
    {
        if (draft.Recognised is null)
        {
            UseCommonWords(draft);
        }

        var hasStates = draft.Kind is RecordKind.Orders or RecordKind.Events;
        foreach (var target in Fields.Where(one => hasStates && draft[one] is not null))
        {
            Resolve(draft, target, draft[target]!);
        }
    }

    /// <summary>Reads a column as the mark of cancelled or refunded rows. Any value but "no" is a mark.</summary>
    public static void Mark(MappingDraft draft, SampledColumn column, string role)
    {
        var (target, meaning) = role == Targets.Cancelled ? (role, "yes") : (Targets.PaymentStatus, role);
        var marks = FindStatuses(column, role == Targets.Cancelled ? OrderState.None : role);
        var denials = column.Words.Where(word => RecordValues.ParseFlag(word) == false).Union(["no", "false", "0"]);
        draft.Set(target, column);
        draft.SetWord(target, Others, marks is [] ? meaning : "");
        foreach (var word in marks is [] ? denials : marks)
        {
            draft.SetWord(target, word, marks is [] ? "" : meaning);
        }
    }

    // Returns the words that are common names of some states.
    private static string[] FindStatuses(SampledColumn column, params string[] states)
    {
        var statuses = new FieldWords(MappingFile.CommonOrders, Targets.Status);
        return [.. column.Words.Where(word => word != OrderState.None && states.Contains(statuses.Translate(word)))];
    }

    private static void UseCommonWords(MappingDraft draft)
    {
        var common = MappingFile.Presets.Where(one => one.IsCommon)
            .Where(one => one.Holds is RecordKind.Orders or RecordKind.Products or RecordKind.Events)
            .SelectMany(one => one.Words);
        foreach (var (target, words) in common.Where(one => one.Key != Targets.Status && draft[one.Key] is not null))
        {
            draft.SetWords(target, draft.Mapping.Words.GetValueOrDefault(target) ?? words);
        }

        if (draft.Kind == RecordKind.Events && draft[Targets.Event] is null)
        {
            var suggested = draft.Lacks("rating") ? null : "Product Reviewed";
            var name = draft.Questions.Ask(Targets.Event, "What did the person do in each row?", _events, suggested);
            draft.SetAlways(Targets.Event, name ?? OrderState.None);
        }

        var flag = Array.Find(draft.Match(Targets.PaymentStatus, "isRefunded"), one => one.IsFlag && !one.IsNumber);
        if (flag is not null && draft.IsSales && draft.Lacks(Targets.PaymentStatus, "refunded", Targets.Returned))
        {
            Mark(draft, flag, OrderState.Refund);
        }

        if (draft.IsSales && draft[Targets.Status] is null && draft.Lacks(Targets.PaymentStatus)
            && draft.MatchBest("paidTime") is { } paid)
        {
            AskAboutUnpaid(draft, paid);
        }
    }

    private static void AskAboutUnpaid(MappingDraft draft, SampledColumn paid)
    {
        var text = $"Some orders have no value in {paid.Name}. Are they sales?";
        (string, string)[] choices = [(OrderState.None, "No, leave them out as unpaid"), (OrderState.Sale, "Yes")];
        if (draft.Orders.Any(rows => rows.All(row => paid.Values[row] is null))
            && draft.Questions.Ask("unpaid", text, choices) == OrderState.None)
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
            : draft.IsReturns ? ("return.", _returns)
            : ("status.", _states);
        var (known, own) = (new FieldWords(draft.Mapping, target), draft.Mapping.Words.GetValueOrDefault(target));
        var given = Array.FindAll(draft.Questions.FindIds(prefix), id => id != Others || own?.ContainsKey(id) != true);
        foreach (var word in given.Where(word => IsChoice(draft.Questions.Find(prefix + word))))
        {
            draft.SetWord(target, word, draft.Questions.Find(prefix + word)!);
        }

        draft.AfterReading.Add(AskForWords);

        // The answer about all other words is saved for those of this file, so that a new one is asked.
        void AskForWords()
        {
            draft.SetWords(target, own);
            var hasOthers = given.Contains(Others) && draft.Questions.Take(prefix + Others) is not null;
            foreach (var word in column.Words.DistinctBy(FieldWords.Normalise))
            {
                var answered = Array.Find(given, one => FieldWords.Normalise(one) == FieldWords.Normalise(word));
                var id = answered ?? (!IsUnknown(word) ? null : hasOthers ? Others : word);
                var text = $"What does '{word}' in the column {column.Name} mean?";
                if (id is not null && draft.Questions.Ask(prefix + id, text, choices) is { } answer)
                {
                    draft.SetWord(target, word, answer);
                }
            }
        }

        bool IsUnknown(string word) => !draft.Mapping.Extract.ContainsKey(target)
            && (draft.Mapping.IsCommon || target is Targets.Status or Targets.PaymentStatus)
            && known.Translate(word) is { } meaning && !IsChoice(meaning);

        bool IsChoice(string? meaning) => choices.Any(choice => choice.Item1 == meaning);
    }
}
