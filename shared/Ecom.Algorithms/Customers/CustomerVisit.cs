using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Customers;

/// <summary>An hour in which a customer was in the shop.</summary>
/// <param name="AtMs">The start of the hour, in Unix milliseconds.</param>
/// <param name="KnownMs">
/// When the visit was attributed to the customer, which is later if they signed in afterwards.
/// </param>
/// <param name="Views">The number of product views.</param>
/// <param name="Carts">Products put into the cart.</param>
/// <param name="Searches">Searches.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CustomerVisit(long AtMs, long KnownMs, int Views, int Carts, int Searches);

/// <summary>A customer's orders and visits.</summary>
/// <param name="Orders">The orders, in chronological order.</param>
/// <param name="Visits">The visits, in any order; empty for all customers if the shop records none.</param>
public sealed record CustomerActivity(CustomerOrder[] Orders, CustomerVisit[] Visits);
