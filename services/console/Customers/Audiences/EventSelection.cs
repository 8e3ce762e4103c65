using System.Collections.Immutable;
using Ecom.Rules.Syntax;

namespace Ecom.Console.Customers.Audiences;

/// <summary>The arguments of a function over events. Without an event, it selects items of the cart.</summary>
public sealed record EventSelection(string? Event)
{
    public const string Order = "Order Completed";

    private const string FollowedBy = "followed_by";
    private const string HasEvent = "has_event";

    public TimeWindow Window { get; init; } = new(WindowKind.Always);

    public ImmutableList<Clause> Filters { get; init; } = [];

    /// <summary>The event that must not have followed, if any.</summary>
    public EventSelection? NotSince { get; init; }

    /// <summary>What a following event must share with the first one: "product", "group" or nothing.</summary>
    public string Same { get; init; } = "";

    /// <summary>Whether a following event also counts if it came first. It then has a window.</summary>
    public bool MayPrecede { get; init; }

    public static EventSelection Create(ConditionField field) => field.Name == "count_cart"
        ? new(Event: null) { Filters = [Clause.Create(ConditionField.Filters[0])] }
        : new("") { Window = new(WindowKind.Last, "30") };

    /// <summary>Reads the parts that the builder can show, and leaves out the rest.</summary>
    public static EventSelection Read(IReadOnlyList<Expression> arguments, int minorDigits, bool isFollowing = false)
    {
        string[] texts = [.. arguments.OfType<TextLiteral>().Select(text => text.Value)];
        var parts = arguments.Where(argument => argument is not TextLiteral)
            .SelectMany(filter => (filter as Junction)?.Operands ?? [filter]).ToArray();
        return new EventSelection(texts.FirstOrDefault())
        {
            Window = TimeWindow.Read(isFollowing ? null : texts.ElementAtOrDefault(1)),
            Same = isFollowing && texts is [_, "product" or "group", ..] ? texts[1] : "",
            Filters = [.. parts.Select(part => Clause.Read(part, minorDigits, isFilter: true)).OfType<Clause>()],
            NotSince = isFollowing ? null : parts switch
            {
                [.., Inversion { Operand: Call { Function: FollowedBy } later }] =>
                    Read(later.Arguments, minorDigits, isFollowing: true),
                [.., Inversion { Operand: Call { Function: HasEvent } other }] =>
                    Read(other.Arguments, minorDigits, isFollowing: true) with
                    {
                        MayPrecede = true,
                        Window = TimeWindow.Read(other.Arguments.OfType<TextLiteral>().Skip(1).LastOrDefault()?.Value),
                    },
                _ => null,
            },
        };
    }

    /// <summary>Returns the arguments in the rule language, or null while they are incomplete.</summary>
    public string? Write(int minorDigits, string? currency = null)
    {
        var filters = Filters.Select(filter => filter.Write(minorDigits, currency)).ToList();
        if (NotSince is not null)
        {
            var function = NotSince.MayPrecede ? HasEvent : FollowedBy;
            filters.Add(NotSince.Write(minorDigits, currency) is { } later ? $"not {function}({later})" : null);
        }

        if (Event?.Trim() is "" || filters.Contains(null) || Window.Write() is not { } window)
        {
            return null;
        }

        var texts = new[] { Event ?? "", Same, window }.Where(text => text.Length > 0).Select(Clause.Quote);
        return string.Join(", ", filters.Count == 0 ? texts : texts.Append(string.Join(" and ", filters)));
    }

    public string Describe(Format format) => (Event is null ? "" : $"“{Event}”")
        + (Same is "" ? "" : $" of the same {(Same == "group" ? "product" : "variant")}")
        + (Filters.IsEmpty ? "" : $" ({string.Join(", ", Filters.Select(filter => filter.Describe(format)))})")
        + Window.Describe()
        + (NotSince is null ? "" : $" with no {(NotSince.MayPrecede ? "" : "later ")}{NotSince.Describe(format)}");
}
