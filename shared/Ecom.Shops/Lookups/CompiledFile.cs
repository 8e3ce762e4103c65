namespace Ecom.Shops.Lookups;

/// <summary>A look-up file that has been read and checked.</summary>
/// <param name="Table">The stored form of its <see cref="RangeTable"/>.</param>
/// <param name="Entries">The number of networks, card ranges or domains.</param>
/// <param name="Description">What was read, such as the database's type or the columns.</param>
/// <param name="BuiltAt">When its publisher built it, if the file says so.</param>
public sealed record CompiledFile(byte[] Table, int Entries, string Description, DateTimeOffset? BuiltAt = null);
