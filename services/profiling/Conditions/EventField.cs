using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Profiling.Events;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;

namespace Ecom.Profiling.Conditions;

/// <summary>How the value of an event's field is stored and compared.</summary>
internal enum EventFieldForm
{
    /// <summary>Text that is compared exactly.</summary>
    Id,

    /// <summary>Text that is compared without regard to case.</summary>
    Text,

    Number,

    /// <summary>A JSON array of texts, one of which must match.</summary>
    List,

    /// <summary>An array of category paths, any levels of which can match.</summary>
    Categories,
}

/// <summary>A value that filters can compare.</summary>
/// <param name="Sql">The SQL over the event <c>e</c> and its product in the catalogue, <c>c</c>.</param>
/// <param name="Form">How it is compared.</param>
/// <param name="Type">Its type, or null if it can be compared as any.</param>
internal sealed record EventField(string Sql, EventFieldForm Form, RuleType? Type = RuleType.Text)
{
    public const string Group = "coalesce(c.group_id, e.product_id)";

    // Naming the catalogue's row makes the planner apply the cheaper filters on it first.
    private const string Kept = """
        case when exists (select from refunds r where r.order_id = e.id)
            then kept_quantity(e.id, coalesce(c.product_id, e.product_id)) else coalesce(e.quantity, 1) end
        """;

    /// <summary>Returns the name of the field or function that a node refers to, or null.</summary>
    public static string? GetName(Expression part) => (part as FeatureReference)?.Name ?? (part as Call)?.Function;

    /// <summary>Returns the fields of a kind of event, other than properties and attributes.</summary>
    public static Dictionary<string, EventField> List(string kind)
    {
        var fields = new Dictionary<string, EventField>();
        if (kind is not (nameof(InteractionKind.PageViewed) or nameof(InteractionKind.Searched)))
        {
            var categories = kind == nameof(InteractionKind.ListViewed)
                ? "string_to_array(e.properties ->> 'category', '')" : "c.category_paths";
            fields["product"] = new("e.product_id", EventFieldForm.Id);
            fields["group"] = new(Group, EventFieldForm.Id);
            fields["category"] = new(categories, EventFieldForm.Categories);
            fields["brand"] = new("c.brand", EventFieldForm.Text);
        }

        foreach (var name in GetOwnNames(kind))
        {
            fields[name] = name switch
            {
                "price" or "quantity" or "total" => new($"e.{name}", EventFieldForm.Number, RuleType.Number),
                "kept" => new(Kept, EventFieldForm.Number, RuleType.Number),
                "rating" or "results" => new($"(e.properties ->> '{name}')", EventFieldForm.Text, RuleType.Number),
                "coupon" => new("(e.properties -> 'coupon')", EventFieldForm.List),
                _ => new($"(e.properties ->> '{name}')", EventFieldForm.Text),
            };
        }

        foreach (var (name, _) in kind is nameof(Cart) or nameof(OrderRefunded) ? [] : EventProperties.Context)
        {
            fields.TryAdd(name, new($"(e.properties ->> '{EventProperties.Prefix}{name}')", EventFieldForm.Text));
        }

        return fields;
    }

    private static string[] GetOwnNames(string kind) => kind switch
    {
        nameof(OrderPlaced) => ["price", "quantity", "kept", "total", "coupon", "channel", "country"],
        nameof(OrderCancelled) => ["price", "quantity", "total", "coupon", "channel", "country"],
        nameof(OrderRefunded) => ["price", "quantity", "total"],
        nameof(Cart) or nameof(InteractionKind.ProductAdded) or nameof(InteractionKind.ProductRemoved) =>
            ["price", "quantity"],
        nameof(InteractionKind.ProductViewed) or nameof(InteractionKind.ProductClicked)
            or nameof(InteractionKind.ProductWished) => ["price"],
        nameof(InteractionKind.ProductReviewed) => ["rating"],
        nameof(InteractionKind.Searched) => ["query", "results"],
        nameof(InteractionKind.PageViewed) => ["path"],
        _ => [],
    };
}
