namespace Ecom.Shops.Privacy;

/// <summary>
/// A keyed hash and a value derived from the plain text before hashing, such as an e-mail domain, network hash or card
/// scheme.
/// </summary>
/// <param name="Hash">32 hexadecimal digits.</param>
/// <param name="Derived">The derived value, or null if there is none.</param>
public sealed record HashedValue(string Hash, string? Derived);
