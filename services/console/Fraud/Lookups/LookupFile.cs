namespace Ecom.Console.Fraud.Lookups;

/// <summary>A look-up file that is in use.</summary>
public sealed record LookupFile(
    string Name,
    int Entries,
    string Description,
    DateTimeOffset? BuiltAt,
    DateTimeOffset UploadedAt,
    string UploadedBy);

internal sealed record LookupResult(
    string? IpCountry,
    bool? IpIsProxy,
    string? CardCountry,
    string? CardFunding,
    string? CardScheme,
    bool? EmailIsDisposable);
