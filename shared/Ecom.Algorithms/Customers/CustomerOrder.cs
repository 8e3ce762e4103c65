using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Customers;

/// <summary>The attributes of an order that customer models use.</summary>
/// <param name="AtMs">The order time, in Unix milliseconds.</param>
/// <param name="Value">The order value, not negative, in any consistent currency and unit.</param>
/// <param name="Lines">The number of distinct products.</param>
/// <param name="Units">The number of units.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CustomerOrder(long AtMs, double Value, int Lines, int Units);
