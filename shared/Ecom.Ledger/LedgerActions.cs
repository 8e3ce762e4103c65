using Ecom.Contracts.Orders;

namespace Ecom.Ledger;

/// <summary>The values of <see cref="LedgerEntry.Action"/>.</summary>
public static class LedgerActions
{
    /// <summary>The order was placed.</summary>
    public const string Sale = "sale";

    /// <summary>Something was added or removed later, as in an exchange.</summary>
    public const string Edit = "edit";

    /// <summary>Goods or money went back.</summary>
    public const string Return = "return";

    /// <summary>What was left of the order was cancelled.</summary>
    public const string Cancellation = "cancellation";
}
