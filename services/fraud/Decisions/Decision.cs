using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Features;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;

namespace Ecom.Fraud.Decisions;

/// <summary>A stored decision. There is one per payment, which a later report or screening can revise.</summary>
internal sealed record Decision
{
    public required string PaymentId { get; init; }

    /// <summary>The ids that other systems have for the payment.</summary>
    public IReadOnlyList<string> OtherIds { get; init; } = [];

    /// <summary>Who has reported the payment, in order of arrival.</summary>
    public IReadOnlyList<string> Reporters { get; init; } = [PaymentMatch.Checkout];

    /// <summary>Whether the shop or its provider has reported the payment as paid, so it cannot be blocked.</summary>
    public bool IsTaken => Succeeded == true && Reporters is not [PaymentMatch.Checkout];

    /// <summary>Whether the checkout asked for the decision, and no other system has reported the payment.</summary>
    public bool HasOnlyCheckout => this is { Arrival: Arrival.Request, Reporters: [PaymentMatch.Checkout] };

    public string? OrderId { get; init; }

    public string? CustomerId { get; init; }

    public required Money Amount { get; init; }

    public required FraudDecision Action { get; init; }

    public required double Score { get; init; }

    /// <summary>The probability, expected loss and threshold. Null if the decision was stored without it.</summary>
    public FraudRisk? Risk { get; init; }

    /// <summary>Whether to ask for 3-D Secure. The decision then applies if that is not possible.</summary>
    public bool StepUp { get; init; }

    /// <summary>Whether it is this decision, and not the bank, that keeps the payment from being paid.</summary>
    public bool StopsPayment => Action == FraudDecision.Block && !Backfill && Succeeded != false;

    /// <summary>What the payment adds to its alert's expected loss. A payment that was not taken adds 0.</summary>
    public long ExpectedLoss =>
        NeedsAlert && (Succeeded ?? Action != FraudDecision.Block) ? Risk?.ExpectedLoss ?? 0 : 0;

    /// <summary>The reasons, strongest first.</summary>
    public required IReadOnlyList<FraudReason> Reasons { get; init; }

    /// <summary>The version of the rule set that made the decision.</summary>
    public required string DecidedBy { get; init; }

    /// <summary>The numeric features that the rules evaluated.</summary>
    public required NamedVector Vector { get; init; }

    /// <summary>The model's prediction, or null if the model was not used.</summary>
    public ModelPrediction? Prediction { get; init; }

    /// <summary>
    /// The version of the cost policy applied to the model's score, or null if the model was not used.
    /// </summary>
    public string? Policy { get; init; }

    /// <summary>The reason why only rules were used although there is a model. Null if there was no fallback.</summary>
    public string? Fallback { get; init; }

    /// <summary>
    /// The challenger's prediction, which does not affect the decision. Null if there was no challenger.
    /// </summary>
    public ModelPrediction? Challenger { get; init; }

    /// <summary>The text features that the rules evaluated.</summary>
    public IReadOnlyDictionary<string, string> Texts { get; init; } = new Dictionary<string, string>();

    /// <summary>The text features that were found on lists.</summary>
    public IReadOnlyList<ListHit> Listed { get; init; } = [];

    /// <summary>The shadow rules that matched, as code@version. They did not affect the decision.</summary>
    public IReadOnlyList<string> Shadow { get; init; } = [];

    /// <summary>Whether the caller could ask the customer for 3-D Secure.</summary>
    public bool CanStepUp { get; init; }

    /// <summary>The codes of the reasons that the team had cleared for this customer and card.</summary>
    public IReadOnlyList<string> ClearedReasons { get; init; } = [];

    /// <summary>What the bank reported after the first decision. The vector and texts do not include it.</summary>
    public BankResult LateResult { get; init; } = BankResult.None;

    /// <summary>The inputs needed to evaluate the payment again, including the late result.</summary>
    public PaymentFacts Facts => LateResult.ApplyTo(new()
    {
        Vector = Vector,
        Opinion = Prediction,
        Texts = Texts,
        Listed = Listed,
        WithoutHistory = WithoutHistory && !Revisions.Any(revision => revision.Rescreened),
        CanStepUp = CanStepUp,
        ClearedReasons = ClearedReasons,
    });

    public required Arrival Arrival { get; init; }

    public required bool Backfill { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    public required DateTimeOffset DecidedAt { get; init; }

    public string? TraceId { get; init; }

    /// <summary>
    /// Whether the online state was incomplete or unavailable at decision time, so that the vector may lack events.
    /// </summary>
    public required bool Degraded { get; init; }

    /// <summary>Whether Redis was unavailable, so that only lists and rules that need no history were used.</summary>
    public bool WithoutHistory { get; init; }

    /// <summary>Why the decision is degraded, or null if it is not.</summary>
    public string? DegradedBecause => WithoutHistory ? "redis_unavailable" : Degraded ? "rebuilding" : null;

    /// <summary>The alert that contains the payment, or null if there is none.</summary>
    public Guid? AlertId { get; init; }

    /// <summary>The first outcome reported by the payment processor, or null if there is none yet.</summary>
    internal bool? Succeeded { get; init; }

    internal bool AttemptCounted { get; init; }

    internal bool OutcomeCounted { get; init; }

    /// <summary>The first decision and each later one. Empty until a late result arrives.</summary>
    public IReadOnlyList<DecisionRevision> Revisions { get; init; } = [];

    /// <summary>Whether the vector is still the one of the first decision.</summary>
    public bool HasFirstVector => Revisions.All(revision => revision is { AddedFields: [], Rescreened: false });

    /// <summary>Everything that the bank has reported so far.</summary>
    public BankResult BankResult =>
        BankResult.From(Texts).With(LateResult) with { Succeeded = Succeeded, OrderId = OrderId };

    /// <summary>Whether the team should see the payment, unless it was declined and is no part of an attack.</summary>
    public bool NeedsAlert => Action != FraudDecision.Allow && !StepUp && !Backfill;

    /// <summary>Whether the bank has refused the payment. A shop that obeys a block may report a failure too.</summary>
    public bool IsDeclined => Succeeded == false
        && !Revisions.Any(revision => revision.Conflicts.Contains("succeeded"))
        && Revisions is not [{ Decision: FraudDecision.Block, Result.Succeeded: null }, ..];

    public RiskResult ToResult() => new(Action, Score, Reasons) { Risk = Risk, StepUp = StepUp };

    /// <summary>Returns the event of the payment as it is counted. This must be its first decision.</summary>
    public ShopEvent ToCounted(ShopEvent attempt) =>
        PaymentVector.ToCounted(attempt, Vector, StopsPayment, !Backfill && ToResult().IsStopped);

    /// <summary>Returns whether a request repeats the first one, and only the bank has revised its decision.</summary>
    public bool IsRetry(BankResult sent) => Arrival == Arrival.Request && Revisions is [var first, ..]
        && first.Result == sent && HasFirstVector;

    /// <summary>Returns the decision as it was before any late result.</summary>
    public Decision GetFirst() => Revisions is not [var first, ..] ? this : this with
    {
        Action = first.Decision,
        StepUp = first.StepUp,
        Score = first.Score,
        Risk = first.Risk,
        Reasons = first.Reasons,
        Listed = [.. Listed.Where(hit => !LateResult.GetTexts().Values.Except(Texts.Values).Contains(hit.Value))],
        AlertId = first is { Decision: not FraudDecision.Allow, StepUp: false } ? AlertId : null,
        OrderId = first.Result.OrderId,
        Succeeded = first.Result.Succeeded,
        LateResult = BankResult.None,
        Revisions = [],
    };

    /// <summary>Adds a revision with what is new in a result, without evaluating it.</summary>
    /// <param name="result">The reported result.</param>
    /// <param name="rejectsConflicts">Whether a field that contradicts an earlier result rejects the others.</param>
    /// <param name="now">The current time.</param>
    /// <param name="fields">The other fields that the same report has added.</param>
    /// <returns>Null if nothing is new.</returns>
    public Decision? Record(BankResult result, bool rejectsConflicts, DateTimeOffset now, params string[] fields)
    {
        var known = BankResult;
        var conflicts = result.FindConflicts(known);
        var added = rejectsConflicts && conflicts.Length > 0 ? BankResult.None : result.Except(known);
        conflicts = [.. conflicts.Except(Revisions.SelectMany(revision => revision.Conflicts))];
        return added == BankResult.None && conflicts is [] && fields is [] ? null : this with
        {
            OrderId = OrderId ?? added.OrderId,
            Succeeded = Succeeded ?? added.Succeeded,
            LateResult = LateResult.With(added),
            OutcomeCounted = OutcomeCounted && added is { EndsStepUp: false, DeclineCode: null },
            Revisions =
            [
                .. Revisions.DefaultIfEmpty(DecisionRevision.From(this, known, DecidedAt)),
                DecisionRevision.From(this, added, now) with { Conflicts = conflicts, AddedFields = fields },
            ],
        };
    }

    /// <summary>Adds a revision for a second screening, without evaluating it.</summary>
    public Decision RecordHistory(NamedVector vector, DateTimeOffset now) => this with
    {
        Vector = vector,
        Revisions =
        [
            .. Revisions.DefaultIfEmpty(DecisionRevision.From(this, BankResult, DecidedAt)),
            DecisionRevision.From(this, BankResult.None, now) with { Rescreened = true },
        ],
    };

    /// <summary>Sets the decision that follows from the result that was recorded last.</summary>
    public Decision Revise(RiskResult result)
    {
        var revised = this with
        {
            Action = result.Decision,
            StepUp = result.StepUp,
            Score = result.Score,
            Risk = result.Risk,
            Reasons = result.Reasons,
        };
        var last = Revisions[^1];
        last = DecisionRevision.From(revised, last.Result, last.At) with
        {
            Conflicts = last.Conflicts,
            AddedFields = last.AddedFields,
            Rescreened = last.Rescreened,
        };
        return revised with { Revisions = [.. Revisions.SkipLast(1), last] };
    }
}
