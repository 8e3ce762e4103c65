namespace Ecom.Fraud.Clearances;

/// <summary>The filter for listing clearances. Null properties are ignored.</summary>
internal sealed record ClearanceFilter(
    bool? Active = null,
    string? Customer = null,
    Guid? CaseId = null,
    string? Identifier = null,
    string[]? Payments = null);
