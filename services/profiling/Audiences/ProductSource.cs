using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Profiling.Audiences.Calendar;
using Ecom.Profiling.Audiences.References;
using Ecom.Profiling.Conditions;
using Ecom.Profiling.Events;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;

namespace Ecom.Profiling.Audiences;

/// <summary>A test in an audience's condition that customers pass because of certain products.</summary>
/// <param name="Field">The field that is tested.</param>
/// <param name="Limits">How it is compared with numbers, with the field on the left.</param>
/// <param name="Branches">The alternatives of "or" that the test is in. It counts only if they hold.</param>
internal sealed record ProductSource(
    CustomerField Field, (ComparisonOperator Operator, double Value)[] Limits, Expression[] Branches)
{
    public const string CartReason = "cart";

    /// <summary>The products that files and contacts have room for. Brevo limits the number of attributes.</summary>
    public const int Slots = 5;

    public static IReadOnlyList<string> Reasons { get; } = [CartReason, "viewed", "due", "ordered", "other"];

    /// <summary>The events whose products count, or null for replenishments.</summary>
    public EventSelection? Events => Field.Events ?? Field.DailyEvents;

    /// <summary>Whether the test is about the last of the events, and not about their number.</summary>
    public bool IsAboutLast => Field.Name.StartsWith(EventFunctions.MinutesSince, StringComparison.Ordinal);

    public string Reason => Events?.Kind switch
    {
        null => "due",
        nameof(Cart) or nameof(InteractionKind.CartViewed) or nameof(InteractionKind.CheckoutStarted)
            or nameof(InteractionKind.ProductAdded) => CartReason,
        nameof(InteractionKind.ProductViewed) or nameof(InteractionKind.ProductClicked) => "viewed",
        nameof(OrderPlaced) => "ordered",
        _ => "other",
    };

    // Products are no reason for having few events, nor for a number of orders of anything.
    private bool HasProducts => Events switch
    {
        null => Field.Name.StartsWith(CalendarFieldQuery.Replenishment, StringComparison.Ordinal),
        { Kind: nameof(InteractionKind.PageViewed) or nameof(InteractionKind.Searched) } => false,
        _ when IsAboutLast => true,
        { IsOrder: true, UsesLines: false } => false,
        _ => Limits.Any(limit => limit is (ComparisonOperator.Greater, >= 0) or (ComparisonOperator.NotEqual, 0)
            or (ComparisonOperator.AtLeast or ComparisonOperator.Equal, > 0)),
    };

    /// <summary>Returns the sources of an audience and of those that it builds on, as they are written.</summary>
    public static ProductSource[] FindAll(ActiveAudiences audiences, Guid audienceId)
    {
        var visited = new HashSet<Guid>();
        var sources = InAudience(audienceId, [])
            .GroupBy(test => (test.Field, test.Branches))
            .Select(tests => tests.First() with { Limits = [.. tests.SelectMany(test => test.Limits)] })
            .Where(source => source.HasProducts);

        // The fields of the whole cart all have the same products.
        return [.. sources.DistinctBy(source => ((object?)source.Events ?? source.Field, source.Branches))];

        IEnumerable<ProductSource> InAudience(Guid id, Expression[] branches) => audiences.All
            .Where(one => one.Audience.AudienceId == id && visited.Add(id))
            .SelectMany(one => Find(one.Rule.Expression, branches));

        IEnumerable<ProductSource> Find(Expression part, Expression[] branches) => part switch
        {
            Junction { Operator: LogicalOperator.And } all => all.Operands.SelectMany(one => Find(one, branches)),
            Junction any => any.Operands.SelectMany(one => Find(one, [.. branches, one])),
            Call { Function: AudienceReference.Function, Arguments: [TextLiteral text] }
                when AudienceReference.Parse(text.Value) is { } other => InAudience(other.AudienceId, branches),
            Comparison test => InOperand(test.Left, test.Operator, test.Right, branches)
                .Concat(InOperand(test.Right, Mirror(test.Operator), test.Left, branches)),
            _ => [],
        };

        IEnumerable<ProductSource> InOperand(
            Expression operand, ComparisonOperator comparison, Expression other, Expression[] branches) =>
            from name in HostCalls.Flatten(operand).Select(HostCalls.GetFeature)
            join known in audiences.Fields.All on name equals known.Name
            select new ProductSource(known, other is NumberLiteral limit ? [(comparison, limit.Value)] : [], branches);
    }

    private static ComparisonOperator Mirror(ComparisonOperator comparison) => comparison switch
    {
        ComparisonOperator.Less => ComparisonOperator.Greater,
        ComparisonOperator.AtMost => ComparisonOperator.AtLeast,
        ComparisonOperator.Greater => ComparisonOperator.Less,
        ComparisonOperator.AtLeast => ComparisonOperator.AtMost,
        _ => comparison,
    };
}
