namespace Ecom.Console.Fraud.Rules;

internal sealed record DefaultsOffer(
    string State,
    string? ProposedBy,
    bool NeedsApproval,
    OfferedRule[] Added,
    OfferedRule[] Retired,
    OfferedRule[] Kept)
{
    public bool IsOpen => State is "offered" or "proposed";

    public bool IsInUse => State is "current" or "accepted";

    public (string Title, string Description, OfferedRule[] Rules)[] Groups =>
    [
        ("Kept", "Your own rules, and the defaults that you changed. Lists stay too.", Kept),
        ("Added", "The new default rules.", Added),
        ("Replaced", "The earlier defaults that you never changed. They will be disabled.", Retired),
    ];
}

internal sealed record OfferedRule(string Code, OfferedDefinition Rule);

internal sealed record OfferedDefinition(string When, double Weight, string? Points, string Action, string Text)
{
    public string Strength => Points ?? Format.Number(Weight, 2);
}

internal sealed record RuleComparison(
    DateTimeOffset? From,
    DateTimeOffset? To,
    bool Complete,
    int Payments,
    int Frauds,
    int Recomputed,
    RuleTotals Current,
    RuleTotals Offered,
    ChangedPayment[] Examples);

internal sealed record RuleTotals(int Blocked, int Held, int Caught, int FalsePositives);

internal sealed record ChangedPayment(string PaymentId, string Current, string Offered, bool? Fraud, string? Reason);
