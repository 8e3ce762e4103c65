using Ecom.Profiling.Storage;
using Ecom.Rules.Evaluation;

namespace Ecom.Profiling.Audiences;

/// <summary>The audiences of one moment, ready to judge customers.</summary>
internal sealed class FollowedAudiences
{
    private readonly Audience[] _audiences;
    private readonly string[] _traits;
    private readonly CompiledRule[] _rules;

    public FollowedAudiences(Audience[] audiences, string[] traits)
    {
        _audiences = audiences;
        _traits = traits;
        Fields = new CustomerFields(traits, audiences.Select(audience => audience.Condition));
        _rules = Array.ConvertAll(audiences, audience =>
            Fields.Language.TryCompile(audience.Condition, out var rule, out var wrong)
                ? rule
                : throw new InvalidOperationException(
                    $"The condition of audience {audience.AudienceId} is no longer valid: {wrong[0]}"));
        Values = new CustomerValues(Fields, _rules.SelectMany(rule => rule.Features));
    }

    /// <summary>What their conditions can name.</summary>
    public CustomerFields Fields { get; }

    /// <summary>What their conditions do name.</summary>
    public CustomerValues Values { get; }

    /// <summary>The audiences with their conditions.</summary>
    public IEnumerable<(Audience Audience, CompiledRule Rule)> All => _audiences.Zip(_rules);

    /// <summary>Those that predictions have a part in.</summary>
    public IEnumerable<(Audience Audience, CompiledRule Rule)> Predicted
    {
        get
        {
            var predicted = Fields.All.Where(one => one.IsPredicted).Select(one => one.Name).ToHashSet();
            return All.Where(one => one.Rule.Features.Any(predicted.Contains));
        }
    }

    /// <summary>
    /// Fields that count days, each with the days at which a condition may change its answer; null if it may at any.
    /// </summary>
    public IEnumerable<(CustomerField Field, int[]? Days)> Counted => Fields.All
        .Where(one => one.Form == FieldForm.DaysSince)
        .Select(one => (Field: one, Rules: Array.FindAll(_rules, rule => rule.Features.Contains(one.Name))))
        .Where(one => one.Rules.Length > 0)
        .Select(one => (one.Field, DaysOf(one.Field, one.Rules)));

    /// <summary>Whether they are those of another moment too.</summary>
    public bool Are(Audience[] audiences, string[] traits) =>
        _traits.SequenceEqual(traits) && _audiences.SequenceEqual(audiences);

    /// <summary>Which audiences a customer comes into or goes out of.</summary>
    /// <param name="change">The customer as they are now.</param>
    /// <param name="values">What conditions name of them.</param>
    /// <param name="members">Who is in which audience, so far.</param>
    public IEnumerable<AudienceMove> Follow(
        ProfileChange change, FeatureVector values, IReadOnlySet<(Guid AudienceId, string CustomerId)> members)
    {
        var moves = new List<AudienceMove>();
        for (var i = 0; i < _rules.Length; i++)
        {
            var (audience, customer) = (_audiences[i], change.After.CustomerId);
            var consents = change.After.Purposes.Contains(audience.Purpose);
            var belongs = consents && _rules[i].Holds(values);
            if (belongs != members.Contains((audience.AudienceId, customer)))
            {
                moves.Add(new AudienceMove(audience, customer, belongs, CauseOf(change, belongs, consents)));
            }
        }

        return moves;
    }

    // Of "> 60" it is the 61st day, of ">= 60" the 60th.
    private static int[]? DaysOf(CustomerField field, CompiledRule[] rules)
    {
        var limits = Array.ConvertAll(rules, rule => ConditionValues.LimitsOf(rule, field.Name));
        return limits.Contains(null) ? null :
        [
            .. limits.SelectMany(some => some!)
                .SelectMany(limit => new[] { Math.Ceiling(limit), Math.Floor(limit) + 1 })
                .Where(day => day is > 0 and <= int.MaxValue).Select(day => (int)day).Distinct().Order(),
        ];
    }

    private static string? CauseOf(ProfileChange change, bool belongs, bool consents) => change.Cause switch
    {
        { IsImported: true } => null,
        { IsConsent: true } when belongs => "consent",
        _ when !consents => "consent",
        { IsLive: true } or { IsVisit: true } => "behaviour",
        _ when change.Before.SegmentVersion != change.After.SegmentVersion => "model",
        _ => "time",
    };
}
