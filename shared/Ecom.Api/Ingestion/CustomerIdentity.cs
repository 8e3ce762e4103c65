namespace Ecom.Api.Ingestion;

/// <summary>The ids and keys of a customer.</summary>
/// <param name="CustomerId">The current id.</param>
/// <param name="HasAccount">Whether the current id is the shop's own, and not derived from a key.</param>
/// <param name="MergedIds">The former ids, which keep working.</param>
/// <param name="Keys">The e-mail addresses, phone numbers and payment provider ids.</param>
/// <param name="PossibleDuplicates">Up to 20 other customers who have one of these keys.</param>
public sealed record CustomerIdentity(
    string CustomerId,
    bool HasAccount,
    IReadOnlyList<string> MergedIds,
    IReadOnlyList<HashedKey> Keys,
    IReadOnlyList<CustomerMatch> PossibleDuplicates);

/// <summary>A key of a customer.</summary>
/// <param name="Kind">"email", "phone" or "payment".</param>
/// <param name="Hash">The keyed hash.</param>
public sealed record HashedKey(string Kind, string Hash);

/// <summary>A customer that a search found.</summary>
/// <param name="CustomerId">The current id of the customer.</param>
/// <param name="MatchedBy">"id", "email", "phone", "name", or "payment" for the details of a payment.</param>
public sealed record CustomerMatch(string CustomerId, string MatchedBy);
