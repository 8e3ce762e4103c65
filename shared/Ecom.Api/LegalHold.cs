namespace Ecom.Api;

/// <summary>Evidence of fraud that is kept in spite of an erasure.</summary>
/// <param name="Until">When the evidence is deleted.</param>
/// <param name="Reason">Why it is kept.</param>
/// <param name="Payments">The number of payments that are kept.</param>
public sealed record LegalHold(DateTimeOffset Until, string Reason, int Payments);
