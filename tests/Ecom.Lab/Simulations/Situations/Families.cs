using Ecom.Lab.Simulations.Situations.HeldOut;
using Ecom.Lab.Simulations.Situations.Tuned;

namespace Ecom.Lab.Simulations.Situations;

/// <summary>The families of situations.</summary>
/// <remarks>
/// The split does not depend on any result. The genuine families and the attacks were each sorted by the SHA-256 hash
/// of their names, and the second half was held out. The basic families and the hard cases are always tuned.
/// </remarks>
public static class Families
{
    /// <summary>Cases with fixed amounts and counts that the default rules must decide correctly.</summary>
    public static IReadOnlyList<Family> Hard { get; } = [.. HardCases.Customers, .. HardCases.Attacks];

    /// <summary>All families.</summary>
    public static IReadOnlyList<Family> All { get; } =
    [
        .. BasicFamilies.Customers, .. BasicFamilies.Attacks, .. Hard,
        .. TunedFamilies.Customers, .. TunedFamilies.Attacks,
        .. HeldOutFamilies.Customers.Concat(HeldOutFamilies.Attacks).Select(family => family with { IsHeldOut = true }),
    ];
}
