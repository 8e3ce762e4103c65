using Ecom.Ingestion.Connectors.Pulls;

namespace Ecom.Ingestion.Connectors.Holds;

/// <summary>The states of a hold.</summary>
internal static class HoldStates
{
    public const string Holding = "holding";
    public const string Held = "held";
    public const string NotHeld = "not_held";
    public const string Releasing = "releasing";
    public const string Released = "released";
}

/// <summary>A hold or release that has yet to be written.</summary>
internal sealed record DueHold(string VendorId, string OrderId, bool IsWanted, bool IsLifted, int Failures);

/// <summary>The result of one attempt to write to the shop.</summary>
internal sealed record HoldResult(string State, string? Detail = null)
{
    public static HoldResult Gone { get; } = new(HoldStates.NotHeld, "The shop no longer has this order.");

    public static HoldResult HeldByOthers { get; } =
        new(HoldStates.Released, "The order still has a hold that someone else placed.");

    public TimeSpan? RetryAfter { get; init; }

    public bool HasFailed { get; init; }

    public static HoldResult Failed(DueHold hold, string error) =>
        new(hold.IsWanted ? HoldStates.Holding : HoldStates.Releasing, error)
        {
            HasFailed = true,
            RetryAfter = PullState.GetDelay(hold.Failures),
        };

    /// <summary>Returns the result for an order that cannot be held now, but perhaps later.</summary>
    public static HoldResult NotYet(string detail) =>
        new(HoldStates.NotHeld, detail) { RetryAfter = TimeSpan.FromMinutes(5) };
}
