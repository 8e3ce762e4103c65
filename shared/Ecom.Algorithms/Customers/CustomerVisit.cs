using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Customers;

/// <summary>An hour in which a customer was in the shop.</summary>
/// <param name="AtMs">Its start, milliseconds since 1970.</param>
/// <param name="KnownMs">When it was known to be theirs: later if they signed in later.</param>
/// <param name="Views">Products looked at.</param>
/// <param name="Carts">Products put into the cart.</param>
/// <param name="Searches">Searches.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CustomerVisit(long AtMs, long KnownMs, int Views, int Carts, int Searches);

/// <summary>All that tells what a customer will do.</summary>
/// <param name="Orders">In the order of time.</param>
/// <param name="Visits">In any order; empty where a shop keeps none, as for all of its customers.</param>
public sealed record CustomerPast(CustomerOrder[] Orders, CustomerVisit[] Visits);
